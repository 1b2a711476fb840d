<script setup lang="ts">
import type { Refusal } from '@/shared/api/wire'
import DraftNote from '@/shared/forms/DraftNote.vue'
import { useForm } from '@/shared/forms/useForm'
import RefusalNote from './RefusalNote.vue'
import Sheet from './Sheet.vue'

/** A sheet with one form: its fields in the slot, why it was refused, what it does, and the way out. */
const props = defineProps<{
  title: string
  /** Word and test id of the button that does it. */
  confirm: string
  testid: string
  /** What it needs is still on its way. What a field lacks is said under it: see `faults.ts`. */
  blocked?: boolean
  /** Word of the way out; cancel where nothing else is said. */
  cancel?: string
  /** `wide`: a button a line. */
  foot?: 'wide'
  /** What the fields themselves were refused, such as a search. */
  fault?: Refusal
  /** Keeps a draft (`FormOptions`). A text says what the form is about, where its page has several. */
  draft?: boolean | string
  run: () => Promise<unknown>
}>()
const emit = defineEmits<{ close: [] }>()
const {
  busy,
  refusal,
  submit,
  attach,
  element,
  draft: kept,
} = useForm(() => props.run(), {
  draft: props.draft ? `${props.testid}.${props.draft}` : undefined,
})
/** For a second button, which does something else with what is filled in. */
const press = (send: () => unknown) => element.value!.reportValidity() && send()
</script>

<template>
  <Sheet v-slot="{ close }" :title="title" @close="emit('close')">
    <form :ref="attach" class="stack" @submit.prevent="blocked || submit()">
      <DraftNote :draft="kept" />
      <slot />
      <RefusalNote :refusal="refusal ?? fault" />
      <div class="foot" :class="foot ? 'stack' : 'pair'">
        <button v-if="!foot" type="button" class="button" @click="close">
          {{ cancel ?? $t('act.cancel') }}
        </button>
        <button class="button primary" :aria-busy="busy" :disabled="blocked" :data-testid="testid">
          {{ confirm }}
        </button>
        <slot name="also" :press="press" />
        <button v-if="foot" type="button" class="button" @click="close">
          {{ cancel ?? $t('act.cancel') }}
        </button>
      </div>
    </form>
  </Sheet>
</template>

<style scoped>
/* What it does stays in sight, however long the form is. */
.foot {
  position: sticky;
  bottom: 0;
  padding-block: 8px;
  background: var(--surface);
}
.pair {
  display: grid;
  grid-template-columns: 1fr 2fr;
  gap: 10px;
}
</style>
