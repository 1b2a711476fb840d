<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import type { MemberLine } from '@/member/organisation/rights/api'
import PersonPicker from '@/officer/organisation/offices/PersonPicker.vue'
import type { TreeNode } from '@/officer/organisation/tree/api'
import NodePicker from '@/officer/organisation/tree/NodePicker.vue'
import { get, post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { usePaged } from '@/shared/reading/usePaged'
import { useSession } from '@/shared/stores/session'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'
import Act from './Act.vue'
import Lines from './Lines.vue'

/** Who works full time, and where. */
const props = defineProps<{ node: string }>()
const emit = defineEmits<{ changed: [] }>()
const { t, date } = useFormat()
const lines = usePaged((_, after) => get('/api/instructors/workers', { node: props.node, after }), {
  key: () => props.node,
})
const adding = ref(false)
const person = shallowRef<MemberLine>()
const place = shallowRef<TreeNode>()
// A cluster has no roster of its own, so people are looked for where the officer holds the post.
const rosters = useSession().me?.offices.find((it) =>
  ['secretary', 'deputy', 'organisation'].includes(it.role),
)

async function set(id: string, member: string, ended?: boolean) {
  await post('/api/nodes/{id}/workers', { member, ended }, { id })
  adding.value = false
  person.value = undefined
  void lines.load()
  emit('changed')
}
</script>

<template>
  <Lines :list="lines" :empty="t('coverage.noWorker')" :heading="(it) => it.nodeName">
    <template #default="{ it }">
      <strong><PersonName :of="it" /></strong>
      <p class="small quiet">{{ t('coverage.since', { day: date(it.since) }) }}</p>
    </template>
    <template #act="{ it }">
      <Act
        bare
        :word="t('coverage.endWorker')"
        :about="nameOf(it)"
        :run="() => set(it.node, it.member, true)"
      />
    </template>
  </Lines>
  <button type="button" class="button" data-testid="worker-add" @click="adding = true">
    {{ t('coverage.addWorker') }}
  </button>
  <FormSheet
    v-if="adding"
    :title="t('coverage.addWorker')"
    :confirm="t('act.save')"
    testid="worker-save"
    :run="() => set(place!.id, person!.member)"
    @close="adding = false"
  >
    <PersonPicker v-model="person" :node="rosters?.node ?? node" />
    <NodePicker v-model="place" required :label="t('coverage.worksAt')" />
  </FormSheet>
</template>
