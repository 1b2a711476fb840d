<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import { useFormat } from '@/shared/format/useFormat'
import { nameOf } from '@/shared/pages/people'
import NoteField from './NoteField.vue'
import StepForm from './StepForm.vue'
import type { StepProps } from './step'

/** The level above confirms the result, and says which of its appointments stay. */
const props = defineProps<StepProps>()
const { t, term } = useFormat()
const outgoing = ref(
  props.view.outgoing.map((it) => ({
    ...it.post,
    mayStay: it.mayStay,
    stays: it.mayStay && !!it.post.reason,
  })),
)
const note = ref('')
function confirm() {
  const { id, version } = props.view.election
  const keep = outgoing.value.filter((it) => it.stays).map(({ member, role }) => ({ member, role }))
  return post('/api/elections/{id}/confirm', { version, note: note.value, keep }, { id }).then(props.reload)
}
</script>

<template>
  <StepForm :label="t('elections.confirm')" testid="election-confirm" :run="confirm">
    <h2>{{ t('elections.outgoing') }}</h2>
    <p class="quiet">{{ t('elections.confirmLine') }}</p>
    <ul class="list">
      <li v-for="it in outgoing" :key="it.member + it.role" class="spread">
        <span
          >{{ nameOf(it) }} · {{ term('role', it.role) }}
          <span class="tag">{{ t(it.stays ? 'elections.stays' : 'elections.ends') }}</span></span
        >
        <label v-if="it.mayStay" class="choice"
          ><input v-model="it.stays" type="checkbox" /><span>{{ t('elections.keep') }}</span></label
        >
      </li>
    </ul>
    <NoteField
      v-model="note"
      :label="t(view.isRoot ? 'elections.reference' : 'elections.remark')"
      :required="view.isRoot"
    />
  </StepForm>
</template>
