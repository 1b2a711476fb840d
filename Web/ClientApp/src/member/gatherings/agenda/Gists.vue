<script setup lang="ts">
import { ref } from 'vue'
import FieldConflict from '@/member/gatherings/record/FieldConflict.vue'
import { useFields } from '@/member/gatherings/record/useFields'
import { get } from '@/shared/api/http'
import type { Proceedings } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Counter from '@/shared/forms/Counter.vue'
import { useNotice } from '@/shared/live/useNotice'
import AgendaList from './AgendaList.vue'

/** The agenda with a field for the gist: below every item if `all` is set, otherwise below the current one. */
const props = defineProps<{ gathering: string; proceedings: Proceedings; all?: boolean }>()
const { fields, save, sync, loaded, isSaved, refusal } = useFields(props.gathering, 'gists', async () =>
  (await get('/api/gatherings/{id}/gists', { id: props.gathering })).map((it) => ({
    key: `text/${it.item}`,
    text: it.text,
  })),
)
/** The hub trims what it stores, which must not take away the space or line that was just typed. */
const last = ref('')
const textOf = (item: number) => {
  const text = fields.textOf(`text/${item}`)
  return item === focused.value && text === last.value.trim() ? last.value : text
}
/** A field that is in use stays when the chair moves on. */
const focused = ref(0)

useNotice(['gist'], sync, () => props.gathering)

function type(item: number, text: string) {
  fields.type(`text/${item}`, (last.value = text))
}

function leave() {
  focused.value = 0
  last.value = ''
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
      <Counter :text="textOf(number)" limit="EditRecord.text" />
    </template>
    <span v-else class="small gist">{{ textOf(number) }}</span>
    <FieldConflict :fields="fields" :name="`text/${number}`" />
  </AgendaList>
  <RouterLink class="link small" :to="`/minutes/${gathering}`" data-testid="agenda-record">{{
    $t('agenda.openRecord')
  }}</RouterLink>
  <template v-if="refusal">
    <RefusalNote :refusal="refusal" />
    <p class="spread small">
      <span v-if="!isSaved">{{ $t('agenda.unsaved') }}</span>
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
