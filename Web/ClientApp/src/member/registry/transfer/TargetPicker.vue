<script setup lang="ts">
import { onMounted, ref, shallowRef, watch } from 'vue'
import { findTargets, type Target } from './api'
import { refusalOf } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import Icon from '@/shared/components/Icon.vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Finds a branch by its name; the ones beside the member's own are there without a word. */
/** `except`: a branch that is not offered. */
const props = defineProps<{ except?: string }>()
const emit = defineEmits<{ chosen: [target: Target] }>()
const { t, term } = useFormat()
const text = ref('')
const found = shallowRef<Target[]>()
const refusal = ref<Refusal>()
let turn = 0
let timer: ReturnType<typeof setTimeout> | undefined

async function search() {
  const mine = ++turn
  try {
    const targets = await findTargets(text.value.trim())
    if (mine === turn) {
      found.value = targets.filter((it) => it.id !== props.except)
      refusal.value = undefined
    }
  } catch (error) {
    if (mine === turn) refusal.value = refusalOf(error)
  }
}
onMounted(search)
watch(text, () => {
  clearTimeout(timer)
  timer = setTimeout(search, 200)
})
</script>

<template>
  <div class="stack">
    <label class="field">
      <span>{{ t('transfer.search') }}</span>
      <input
        v-model="text"
        class="input"
        type="search"
        maxlength="40"
        :placeholder="t('transfer.searchHint')"
        data-testid="target-search"
      />
    </label>
    <StateBlock v-if="refusal && !found" :refusal="refusal" retry @retry="search" />
    <RefusalNote v-else :refusal="refusal" />
    <Loading v-if="!found && !refusal" :rows="5" />
    <p v-else-if="found && !found.length" class="quiet" role="status">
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
