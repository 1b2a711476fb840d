<script setup lang="ts">
import { ref } from 'vue'
import type { Proceedings } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import TooLong from '@/shared/components/TooLong.vue'
import AgendaList from './AgendaList.vue'
import { useGists } from './useGists'

/** The agenda with a field for the gist: below every item if `all` is set, otherwise below the current one. */
const props = defineProps<{ gathering: string; proceedings: Proceedings; all?: boolean }>()
const emit = defineEmits<{ saved: [] }>()
const LONGEST = 2000
const { textOf, type, save, sync, loaded, refusal } = useGists(props.gathering, () => emit('saved'))
/** A field that is in use stays when the chair moves on. */
const focused = ref(0)

function leave() {
  focused.value = 0
  void save()
}
</script>

<template>
  <AgendaList v-slot="{ item, number }" :proceedings="proceedings">
    <template v-if="all || number === proceedings.current || number === focused">
      <textarea
        class="input"
        rows="2"
        :value="textOf(number)"
        :readonly="!loaded"
        :aria-label="$t('agenda.gist', { title: item.title })"
        :placeholder="$t('agenda.gistHint')"
        data-testid="agenda-gist"
        @input="type(number, ($event.target as HTMLTextAreaElement).value)"
        @focus="focused = number"
        @blur="leave"
      />
      <TooLong :text="textOf(number)" :most="LONGEST" />
    </template>
    <span v-else class="small gist">{{ textOf(number) }}</span>
  </AgendaList>
  <template v-if="refusal">
    <RefusalNote :refusal="refusal" />
    <p class="spread small">
      {{ $t('agenda.unsaved') }}
      <button type="button" class="button slim" @click="sync">{{ $t('act.retry') }}</button>
    </p>
  </template>
</template>

<style scoped>
textarea.input {
  min-height: 0;
  margin-top: 4px;
}
.gist {
  white-space: pre-wrap;
}
</style>
