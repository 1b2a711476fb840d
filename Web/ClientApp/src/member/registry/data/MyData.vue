<script setup lang="ts">
import { onMounted, ref, shallowRef } from 'vue'
import { readCorrections, readLooks, withdrawCorrection } from './api'
import type { Correction, Look } from './api'
import { get } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { randomId } from '@/shared/live/ids'
import { useNotice } from '@/shared/live/useNotice'
import WaitingRow from '@/shared/pages/WaitingRow.vue'
import { useSession } from '@/shared/stores/session'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Consents from './Consents.vue'
import CorrectionCard from './CorrectionCard.vue'
import CorrectionForm from './CorrectionForm.vue'
import { useDataWords } from './dataWords'

/** What the hub holds about the member: take it along, see who looked, have it put right. */
const { t, date, clock } = useFormat()
const { action, field, change } = useDataWords()
const looks = shallowRef<Look[]>()
const next = ref<number>()
const corrections = shallowRef<Correction[]>()
const refusal = ref<Refusal>()
const staffNumber = ref<string>()
const department = ref<string>()
const session = useSession()
/** A former secretary or instructor has no desk that would lead to their file. */
const hasFile = ref(false)
const filing = ref(false)
const leaving = ref<Correction>()

async function load() {
  refusal.value = undefined
  try {
    const [mine, seen, linked, files] = await Promise.all([
      readCorrections(),
      readLooks(),
      get('/api/me/identities'),
      session.has('assessment') ? get('/api/secretary-files', { name: session.me?.name }) : [],
    ])
    hasFile.value = files.some((it) => it.member === session.me?.member)
    staffNumber.value = linked.staffNumber
    department.value = linked.department
    corrections.value = mine.corrections
    looks.value = seen.looks
    next.value = seen.next
  } catch (error) {
    refusal.value = refusalOf(error)
  }
}
async function more() {
  try {
    const page = await readLooks(next.value)
    looks.value = [...(looks.value ?? []), ...page.looks]
    next.value = page.next
  } catch (error) {
    refusal.value = refusalOf(error)
  }
}
const withdraw = (it: Correction) => withdrawCorrection(it.id, `r-${randomId()}`).then(load)
onMounted(load)
useNotice(['correction'], load)
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <PageTitle />
      <section class="card stack">
        <p class="quiet">{{ t('data.mine.lead') }}</p>
        <p v-if="staffNumber">{{ t('data.fields.staffNumber') }} {{ staffNumber }}</p>
        <p v-if="department">{{ t('data.fields.department') }} {{ department }}</p>
        <a class="button primary" href="/api/me/data.zip" download data-testid="my-data-download">{{
          t('data.mine.download')
        }}</a>
        <p class="small quiet">{{ t('data.mine.downloadNote') }}</p>
        <RouterLink v-if="hasFile" class="link" :to="`/org/files/${session.me?.member}`">{{
          t('data.mine.ownFile')
        }}</RouterLink>
      </section>
      <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
      <Loading v-else-if="!corrections || !looks" :rows="6" />
      <section v-else class="card stack">
        <div class="spread">
          <h2>{{ t('data.mine.corrections') }}</h2>
          <button type="button" class="button" data-testid="correction-new" @click="filing = true">
            {{ t('data.mine.file') }}
          </button>
        </div>
        <p v-if="!corrections.length" class="quiet">{{ t('data.mine.noCorrections') }}</p>
        <ul v-else class="list" data-testid="correction-list">
          <template v-for="it in corrections" :key="it.id">
            <WaitingRow
              v-if="it.state === 'open'"
              :since="it.filedAt"
              :due="it.dueAt"
              :what="field(it)"
              :limit="change(it)"
              :data-state="it.state"
            >
              <button
                type="button"
                class="button soft slim"
                data-testid="correction-withdraw"
                @click="leaving = it"
              >
                {{ t('data.mine.withdraw') }}
              </button>
            </WaitingRow>
            <li v-else><CorrectionCard :item="it" /></li>
          </template>
        </ul>
      </section>
      <Consents />
    </div>
    <div v-if="looks" class="stack">
      <section class="card stack">
        <h2>{{ t('data.mine.looks') }}</h2>
        <p v-if="!looks.length" class="quiet">{{ t('data.mine.noLooks') }}</p>
        <ul v-else class="list" data-testid="looks">
          <li v-for="(it, index) in looks" :key="index">
            <p><strong>{{ it.by }}</strong> {{ action(it.action) }}</p>
            <p class="small quiet">{{ date(it.at) }} {{ clock(it.at) }} · {{ it.what || it.place }}</p>
          </li>
        </ul>
        <button v-if="next" type="button" class="button" @click="more">{{ t('data.mine.more') }}</button>
      </section>
    </div>
    <CorrectionForm v-if="filing" @close="filing = false" @filed="load" />
    <ConfirmSheet
      v-if="leaving"
      :title="t('data.mine.withdraw')"
      :text="t('data.mine.withdrawAsk')"
      :confirm="t('data.mine.withdraw')"
      :run="() => withdraw(leaving!)"
      @close="leaving = undefined"
    />
  </div>
</template>

<style scoped>
.button {
  text-align: center;
}
</style>
