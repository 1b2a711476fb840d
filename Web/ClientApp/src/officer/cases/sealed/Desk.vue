<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import type { DisclosureLine, DisclosureList, NewReader } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useReader } from '@/shared/reading/useReader'
import { nameOf } from '@/shared/pages/people'
import Register from './Register.vue'
import Report from './Report.vue'
import type { Ask } from './useKey'

/** The reader's own reports, and the registers of the desks below. Which one is chosen is not in the address. */
const props = defineProps<{ ask: Ask; isQuiet: () => boolean }>()
const emit = defineEmits<{ lock: [] }>()
const { t, date } = useFormat()
const { data, refusal, load } = useReader(() => props.ask<DisclosureList>('list'))
const id = ref('')
const chosen = computed(() =>
  [data.value?.own ?? [], data.value?.below ?? []].flat().find((it) => it.id === id.value),
)
const colleague = shallowRef<NewReader>()
const about = (it: DisclosureLine) => [it.desk, date(it.day), t(`sealed.state.${it.state}`)].join(' · ')

async function handOver() {
  await props.ask('hand-over', { member: colleague.value!.member })
  colleague.value = undefined
  await load()
}
const taking = useCommand(() => props.ask('take-over', { id: id.value }).then(load))
</script>

<template>
  <div class="page split" :class="{ chosen }" @input="isQuiet() && load()">
    <div class="stack lists">
      <header class="spread">
        <PageTitle />
        <button type="button" class="button slim" data-testid="sealed-lock" @click="emit('lock')">
          {{ t('sealed.lock') }}
        </button>
      </header>
      <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
      <Loading v-else-if="!data" :rows="3" />
      <template v-if="data">
        <div v-for="it in data.newReaders" :key="it.member" class="card spread">
          <p>{{ t('sealed.newReader', { name: nameOf(it), n: it.reports }) }}</p>
          <button type="button" class="button slim" @click="colleague = it">
            {{ t('sealed.act.handOver') }}
          </button>
        </div>
        <StateBlock v-if="!data.own.length" class="card" :text="t('sealed.none')" data-testid="sealed-none" />
        <template v-for="part in ['own', 'below'] as const" :key="part">
          <h2 v-if="part === 'below' && data.below.length">{{ t('sealed.below') }}</h2>
          <ul v-if="data[part].length" class="card list">
            <li v-for="it in data[part]" :key="it.id">
              <button
                type="button"
                class="line"
                :aria-pressed="it.id === id"
                :data-testid="`sealed-${part}`"
                @click="id = it.id"
              >
                <span class="row">
                  <b>{{ it.label }}</b>
                  <span v-if="it.unread" class="tag ink">{{ t('sealed.unread') }}</span>
                  <span v-if="it.due" class="tag" :class="{ ochre: it.late }">{{
                    t(it.late ? 'sealed.late' : 'sealed.by', { day: date(it.due) })
                  }}</span>
                </span>
                <span class="small quiet">{{ about(it) }}</span>
              </button>
            </li>
          </ul>
        </template>
      </template>
    </div>
    <div class="stack">
      <button type="button" class="link back" @click="id = ''">{{ t('nav.back') }}</button>
      <StateBlock v-if="!chosen" :text="t('sealed.choose')" />
      <section v-else-if="chosen.register" class="card stack lists">
        <h2>{{ chosen.label }}</h2>
        <p class="quiet">{{ about(chosen) }}</p>
        <p>{{ t('sealed.belowLine') }}</p>
        <RefusalNote :refusal="taking.refusal.value" />
        <button v-if="chosen.late" type="button" class="button primary" @click="taking.submit">
          {{ t('sealed.act.takeOver') }}
        </button>
        <Register :lines="chosen.register" />
      </section>
      <Report v-else :id="chosen.id" :key="chosen.id" :ask="ask" @changed="load" />
    </div>
    <FormSheet
      v-if="colleague"
      :title="t('sealed.newReader', { name: nameOf(colleague), n: colleague.reports })"
      :confirm="t('sealed.act.handOver')"
      testid="sealed-hand-over"
      :run="handOver"
      @close="colleague = undefined"
    >
      <p>{{ t('sealed.handOverLine') }}</p>
    </FormSheet>
  </div>
</template>

<style scoped>
.line {
  display: grid;
  width: 100%;
  padding: 0;
  text-align: start;
}
.back {
  justify-self: start;
}
@media print {
  .lists,
  .back {
    display: none;
  }
}
</style>
