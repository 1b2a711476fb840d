<script setup lang="ts">
import { onBeforeUnmount, onMounted, ref, useId, watch } from 'vue'
import { isHeld } from '@/shared/forms/unsent'
import UnreadLine from '@/shared/reading/UnreadLine.vue'

/**
 * A sheet from the bottom on phones, a dialog on wide screens. The native element keeps focus inside, closes on
 * Escape and puts everything else out of reach. Mount it to open it.
 */
defineProps<{ title: string; wide?: boolean }>()
const emit = defineEmits<{ close: [] }>()
const dialog = ref<HTMLDialogElement>()
const heading = useId()
let isLeaving = false
function show() {
  if (isHeld.value) return
  // One that has been out of the document is open, but no longer modal.
  dialog.value?.removeAttribute('open')
  dialog.value?.showModal()
}
onMounted(show)
watch(isHeld, show, { flush: 'post' })
/** The browser may close it without asking. If its owner keeps it, to ask about typed text, it comes back. */
function closed() {
  if (isLeaving || isHeld.value || dialog.value?.open) return
  show()
  emit('close')
}
// Only one that is closed hands the focus back to what opened it.
onBeforeUnmount(() => {
  isLeaving = true
  dialog.value?.close()
})

// Escape closes it at once: the browser's own `close` comes later and could hit a sheet that was opened since.
// A tap beside the sheet closes it. One that began inside, as selecting text does, leaves it open, and so does anything typed.
const tap = { beside: false, typed: false }
const leave = () => tap.beside && !tap.typed && emit('close')
</script>

<template>
  <dialog
    ref="dialog"
    :class="{ roomy: wide }"
    :aria-labelledby="heading"
    @cancel.self.prevent="emit('close')"
    @close="closed"
    @pointerdown="tap.beside = $event.target === dialog"
    @input="tap.typed = true"
    @click.self="leave"
  >
    <div class="body stack">
      <h2 :id="heading">{{ title }}</h2>
      <UnreadLine />
      <slot />
    </div>
  </dialog>
</template>

<style scoped>
dialog {
  width: 100%;
  max-width: 560px;
  max-height: 85dvh;
  margin: auto auto 0;
  padding: 0;
  border: 0;
  border-radius: var(--r-l) var(--r-l) 0 0;
  background: var(--surface);
  color: var(--ink);
}
dialog.roomy {
  max-width: 1100px;
}
dialog::backdrop {
  background: rgb(20 15 10 / 45%);
}
.body {
  padding: 20px 16px calc(20px + env(safe-area-inset-bottom));
}
@media (min-width: 768px) {
  dialog {
    margin: auto;
    border-radius: var(--r-l);
  }
  .body {
    padding: 24px;
  }
}
</style>
