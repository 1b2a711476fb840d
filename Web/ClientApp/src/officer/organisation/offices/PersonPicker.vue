<script setup lang="ts">
import { ref, useTemplateRef } from 'vue'
import { findMembers, type MemberLine } from '@/member/organisation/rights/api'
import { vFault } from '@/shared/components/faults'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { inNameOrder, nameOf, placeOf } from '@/shared/pages/people'
import { useReader } from '@/shared/reading/useReader'

/** Finds a person of the organisation by name; each look is on record, so nothing is looked up before it is asked for. */
const props = defineProps<{ node: string }>()
const model = defineModel<MemberLine | undefined>({ required: true })
const { t, term } = useFormat()
const words = ref('')

const field = useTemplateRef<HTMLInputElement>('field')
const {
  data: lines,
  busy,
  failure: refusal,
  load,
} = useReader(async () => inNameOrder((await findMembers(props.node, words.value.trim())).lines), {
  key: () => props.node,
  when: () => false,
})
const search = () => (words.value.trim() ? load() : field.value!.reportValidity())
</script>

<template>
  <div class="field">
    <label for="person-words">{{ t('offices.person') }}</label>
    <p v-if="model" class="spread" data-testid="person-chosen">
      <span><b>{{ nameOf(model) }}</b> <span class="small quiet">{{ placeOf(model) }}</span></span>
      <button type="button" class="button slim" @click="model = undefined">
        {{ t('offices.another') }}
      </button>
    </p>
    <template v-else>
      <div class="line">
        <input
          id="person-words"
          ref="field"
          v-model="words"
          v-fault="t(words.trim() ? 'offices.pick' : 'offices.typeName')"
          class="input"
          data-testid="person-words"
          @keydown.enter.prevent="search"
        />
        <button type="button" class="button" :aria-busy="busy" data-testid="person-search" @click="search">
          {{ t('find.go') }}
        </button>
      </div>
      <RefusalNote :refusal="refusal" />
      <p v-if="lines && !lines.length" class="small quiet">{{ t('offices.nobody') }}</p>
      <ul v-if="lines" class="found">
        <li v-for="it in lines" :key="it.member">
          <button type="button" class="person" data-testid="person-found" @click="model = it">
            <b>{{ nameOf(it) }}</b>
            <span class="small quiet">{{
              [it.category && term('category', it.category), placeOf(it)].filter(Boolean).join(' · ')
            }}</span>
          </button>
        </li>
      </ul>
    </template>
  </div>
</template>

<style scoped>
.line {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 8px;
}
.found {
  max-height: 40dvh;
  overflow-y: auto;
}
.person {
  display: grid;
  width: 100%;
  min-height: 44px;
  padding: 6px 4px;
  text-align: left;
  border-bottom: 1px solid var(--line);
}
</style>
