<script setup lang="ts">
import { ref, watch } from 'vue'
import { foundNode, readTree } from '@/officer/organisation/tree/api'
import { post } from '@/shared/api/http'
import type { RosterOutcome } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import { useReader } from '@/shared/reading/useReader'

/** Puts the chosen people into a group of their branch, which may be a new one. */
const props = defineProps<{ branch: string; members: string[]; names: string }>()
const emit = defineEmits<{ done: [outcome: RosterOutcome] }>()
const NEW = 'new'
const group = ref('')
const name = ref('')

const {
  data: groups,
  refusal,
  load,
} = useReader(async () => (await readTree(props.branch)).nodes.filter((it) => it.kind === 'group'), {
  key: () => props.branch,
  when: () => false,
})
watch(groups, (all) => all && (group.value = all[0]?.id ?? NEW))

function begin() {
  groups.value = undefined
  name.value = ''
  void load()
}
async function assign() {
  const founded = {
    kind: 'group',
    name: name.value,
    parent: props.branch,
  } as const
  const id = group.value === NEW ? (await foundNode(founded)).id : group.value
  emit('done', await post('/api/roster/group', { members: props.members, group: id }))
}
</script>

<template>
  <ActButton
    :label="$t('members.group.open')"
    testid="roster-group"
    :blocked="!groups"
    :run="assign"
    @open="begin"
  >
    <p>{{ names }}</p>
    <RefusalNote :refusal="refusal" />
    <Field v-if="groups" v-model="group" :label="$t('members.group.title')" optional testid="group-choice">
      <option v-for="it in groups" :key="it.id" :value="it.id">{{ it.name }}</option>
      <option :value="NEW">{{ $t('members.group.new') }}</option>
      <option v-if="groups.length" :value="branch">{{ $t('members.group.none') }}</option>
    </Field>
    <Field
      v-if="groups && group === NEW"
      v-model="name"
      :label="$t('members.group.name')"
      limit="FoundNode.name"
      testid="group-name"
    />
    <p class="small quiet">{{ $t('members.group.leader') }}</p>
  </ActButton>
</template>
