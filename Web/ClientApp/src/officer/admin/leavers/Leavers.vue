<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { post } from '@/shared/api/http'
import type { BeginTransfer, Leaver } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import WaitingRow from '@/shared/pages/WaitingRow.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import AmendButton from '@/shared/pages/AmendButton.vue'
import { useGet } from '@/shared/reading/useGet'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'
import DepartedOfficers from './DepartedOfficers.vue'
import TransferDraft from './TransferDraft.vue'

/** Members who have left the company while their relation is still here. */
const { data, refusal, load } = useGet('/api/leavers')
const { data: kept, load: loadKept } = useGet('/api/leavers', () => ({ kept: true }))
const { data: officers, load: loadOfficers } = useGet('/api/leavers/officers')
const reload = () => Promise.all([load(), loadKept()])
const moving = shallowRef<Leaver>()
const staying = shallowRef<Leaver>()
const drafted = ref('')

async function draft(asked: BeginTransfer) {
  await post('/api/leavers/{id}/transfer', asked, { id: moving.value!.member })
  drafted.value = moving.value!.name
  moving.value = undefined
  await load()
}
async function keep() {
  await post('/api/leavers/{id}/keep', {}, { id: staying.value!.member })
  staying.value = undefined
  await reload()
}
</script>

<template>
  <div class="page stack">
    <header>
      <PageTitle />
      <p class="quiet">{{ $t('leavers.lead') }}</p>
    </header>
    <DepartedOfficers
      v-if="officers?.length"
      :officers="officers"
      :decide="(id, asked) => post('/api/leavers/{id}/reading', asked, { id })"
      @changed="loadOfficers()"
    />
    <p v-if="drafted" class="card" role="status">{{ $t('leavers.drafted', { name: drafted }) }}</p>
    <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!data" :rows="3" />
    <StateBlock v-else-if="!data.length" class="card" :text="$t('leavers.none')" />
    <ul v-else class="card list">
      <WaitingRow
        v-for="it in data"
        :key="it.member"
        :since="it.leftAt"
        :what="nameOf(it)"
        :limit="it.nodeName"
      >
        <button type="button" class="button primary slim" data-testid="leaver-transfer" @click="moving = it">
          {{ $t('leavers.transfer') }}
        </button>
        <button type="button" class="button slim" data-testid="leaver-keep" @click="staying = it">
          {{ $t('leavers.keep') }}
        </button>
      </WaitingRow>
    </ul>
    <details v-if="kept?.length" class="card fold" data-testid="leavers-kept">
      <summary>{{ $t('leavers.kept', { n: kept.length }) }}</summary>
      <ul class="list">
        <li v-for="it in kept" :key="it.member" class="spread">
          <p>{{ nameOf(it) }} <span class="small quiet">{{ it.nodeName }}</span></p>
          <AmendButton
            kind="keptLeaver"
            :run="(asked) => post('/api/leavers/{id}/unkeep', asked, { id: it.member })"
            @done="reload"
          >
            <p class="quiet"><PersonName :of="it" /></p>
          </AmendButton>
        </li>
      </ul>
    </details>
    <TransferDraft v-if="moving" :name="nameOf(moving)" :run="draft" @close="moving = undefined" />
    <FormSheet
      v-if="staying"
      :title="$t('leavers.keepAsk', { name: nameOf(staying) })"
      :confirm="$t('leavers.keep')"
      testid="leaver-stays"
      :run="keep"
      @close="staying = undefined"
    >
      <p class="quiet">{{ $t('leavers.keepLine') }}</p>
    </FormSheet>
  </div>
</template>
