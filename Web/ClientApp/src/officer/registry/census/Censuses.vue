<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { openCensus, readCensuses } from '@/member/registry/census/api'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { fromField, toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import DraftNote from '@/shared/forms/DraftNote.vue'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'
import PageTitle from '@/shared/pages/PageTitle.vue'
import CensusPanel from './Census.vue'

/** Every census that reaches the officer's organisation, a form for a new one, and the one chosen. */
defineProps<{ id?: string }>()
const WEEK_MS = 7 * 24 * 3_600_000
const { t, dayClock } = useFormat()
const [session, router] = [useSession(), useRouter()]
const offices = computed(() => session.me?.offices ?? [])
const node = ref(offices.value[0]?.node ?? '')
const { data: censuses, refusal, load } = useReader(() => readCensuses(node.value), { key: () => node.value })
const title = ref('')
const closes = ref(toField(Date.now() + WEEK_MS))
const {
  busy,
  refusal: wrong,
  submit: open,
  attach,
  draft,
} = useForm(
  async () => {
    const made = await openCensus({
      node: node.value,
      title: title.value,
      closesAt: fromField(closes.value),
    })
    title.value = ''
    await Promise.all([load(), router.push(`/census/${made.id}`)])
  },
  { draft: 'census' },
)
</script>

<template>
  <div class="page split" :class="{ chosen: id }">
    <div class="stack">
      <PageTitle />
      <p class="quiet">{{ t('census.lead') }}</p>
      <section class="card stack">
        <h2>{{ t('census.list') }}</h2>
        <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
        <Loading v-else-if="!censuses" />
        <p v-else-if="!censuses.length" class="quiet">{{ t('census.none') }}</p>
        <ul v-else class="list">
          <li v-for="it in censuses" :key="it.id" class="spread">
            <RouterLink
              class="link"
              :to="`/census/${it.id}`"
              :aria-current="it.id === id ? 'true' : undefined"
              >{{ it.title }}</RouterLink
            >
            <span class="small quiet">{{
              it.closedAt
                ? t('census.closedAt', { at: dayClock(it.closedAt) })
                : t('census.until', { at: dayClock(it.closesAt) })
            }}</span>
          </li>
        </ul>
      </section>
      <form :ref="attach" class="card stack" @submit.prevent="open">
        <DraftNote :draft="draft" />
        <h2>{{ t('census.start') }}</h2>
        <Field v-model="node" :label="t('census.node')" optional testid="census-node">
          <option v-for="it in offices" :key="it.node + it.role" :value="it.node">{{ it.nodeName }}</option>
        </Field>
        <Field
          v-model="title"
          :label="t('census.name')"
          limit="OpenCensus.title"
          :placeholder="t('census.nameExample')"
          testid="census-title"
        />
        <Field v-model="closes" :label="t('census.closes')" optional type="datetime-local" name="closes" />
        <RefusalNote v-if="wrong" :refusal="wrong" />
        <button class="button primary" data-testid="census-open" :aria-busy="busy">
          {{ t('census.open') }}
        </button>
      </form>
    </div>
    <div>
      <CensusPanel v-if="id" :id="id" :key="id" @changed="load" />
      <StateBlock v-else :text="t('census.choose')" />
    </div>
  </div>
</template>
