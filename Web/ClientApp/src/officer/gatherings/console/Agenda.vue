<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { AgendaItem } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Gists from '@/member/gatherings/agenda/Gists.vue'
import Observers from '@/member/gatherings/agenda/Observers.vue'
import AgendaEditor from '@/officer/gatherings/summon/AgendaEditor.vue'
import { useAgendaEdit } from '@/officer/gatherings/plans/useAgendaEdit'
import { useCommands } from '@/shared/forms/useCommand'
import Chair from './Chair.vue'
import type { ConsoleView } from './useConsole'

/** The meeting item by item, with the gist of each. */
const props = defineProps<{ view: ConsoleView; live: boolean }>()
const { id, brief, counts, proceedings, chairs, load } = props.view
const edit = useAgendaEdit(id)
const editing = ref<AgendaItem[]>()

const missing = computed(() => {
  if (brief.value?.type !== 'democraticLife' || proceedings.value.current || !counts.value) return 0
  const inside = props.view.roster.people.value.filter((it) => it.expected && it.inside).length
  return Math.max(0, Math.ceil((2 * counts.value.expected) / 3) - inside)
})

const { act, fault: refusal } = useCommands()
function go(step: number) {
  const item = proceedings.value.current + step
  return act(() => post('/api/gatherings/{id}/current-item', { item }, { id }))
}
const resumeRecording = () => act(() => post('/api/gatherings/{id}/recording', { on: true }, { id }))

async function save() {
  await edit.save(editing.value!)
  editing.value = undefined
  await load()
}
</script>

<template>
  <section class="card stack" data-testid="console-agenda">
    <div class="row">
      <h2>{{ $t('agenda.title') }}</h2>
      <button
        type="button"
        class="button bare slim"
        data-testid="agenda-edit"
        @click="editing = edit.begin(proceedings.agenda)"
      >
        {{ $t('agenda.edit') }}
      </button>
      <template v-if="live && chairs">
        <button v-if="proceedings.current > 1" type="button" class="button bare slim" @click="go(-1)">
          {{ $t('agenda.back') }}
        </button>
        <button
          v-if="proceedings.current < proceedings.agenda.length"
          type="button"
          class="button soft slim"
          data-testid="agenda-next"
          @click="go(1)"
        >
          {{ $t(proceedings.current ? 'agenda.next' : 'agenda.begin') }}
        </button>
      </template>
    </div>
    <button
      v-if="chairs && proceedings.recordingPaused"
      type="button"
      class="button soft slim"
      data-testid="recording-resume"
      @click="resumeRecording"
    >
      {{ $t('voice.recording.resume') }}
    </button>
    <p v-if="live && missing" class="small" role="status">{{ $t('agenda.short', { n: missing }) }}</p>
    <RefusalNote :refusal="refusal" />
    <Gists v-if="proceedings.agenda.length" :gathering="id" :proceedings="proceedings" />
    <Observers :people="proceedings.observers" />
    <Chair :view="view" />
    <FormSheet
      v-if="editing"
      :title="$t('agenda.title')"
      :confirm="$t('act.save')"
      testid="agenda-save"
      :run="save"
      @close="editing = undefined"
    >
      <AgendaEditor v-model="editing" marks :fixed="live ? proceedings.agenda.length : 0" />
    </FormSheet>
  </section>
</template>

<style scoped>
.row {
  gap: 4px;
}
h2 {
  margin-right: auto;
}
</style>
