<script setup lang="ts">
import { computed, ref } from 'vue'
import Field from '@/shared/forms/Field.vue'
import { useReader } from '@/shared/reading/useReader'
import { findTargets, type Target } from './api'
import Icon from '@/shared/components/Icon.vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Finds a branch by its name; the ones beside the member's own are there without a word. */
/** `except`: a branch that is not offered. `forOthers`: only by name. */
const props = defineProps<{ except?: string; forOthers?: boolean }>()
const emit = defineEmits<{ chosen: [target: Target] }>()
const { t, term } = useFormat()
const text = ref('')

const {
  data,
  failure: refusal,
  load: search,
} = useReader(async () => (props.forOthers && !text.value.trim() ? [] : findTargets(text.value.trim())), {
  typed: text,
})
const found = computed(() => data.value?.filter((it) => it.id !== props.except && it.kind !== 'group'))
</script>

<template>
  <div class="stack">
    <Field
      v-model="text"
      :label="t('transfer.search')"
      optional
      type="search"
      :placeholder="t('transfer.searchHint')"
      testid="target-search"
    />
    <StateBlock v-if="refusal && !found" :refusal="refusal" retry @retry="search" />
    <RefusalNote v-else :refusal="refusal" />
    <Loading v-if="!found && !refusal" :rows="5" />
    <p v-else-if="found && !found.length && (text.trim() || !forOthers)" class="quiet" role="status">
      {{ t(text.trim() ? 'transfer.noneFound' : 'transfer.noneNear') }}
    </p>
    <ul class="list" aria-live="polite">
      <li v-for="it in found" :key="it.id">
        <button type="button" class="pick" data-testid="target" @click="emit('chosen', it)">
          <span>
            <strong>{{ it.name }}</strong>
            <span class="small quiet">{{
              [term('kind', it.kind), it.above].filter(Boolean).join(' · ')
            }}</span>
          </span>
          <Icon name="chevron" />
        </button>
      </li>
    </ul>
  </div>
</template>

<style scoped>
.pick {
  display: flex;
  justify-content: space-between;
  align-items: center;
  width: 100%;
  min-height: 3rem;
  padding: 0;
  text-align: left;
}
.pick > span {
  display: grid;
}
</style>
