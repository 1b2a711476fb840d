<script setup lang="ts">
import { shallowRef } from 'vue'
import type { NodeKind, TreeNode } from '@/officer/organisation/tree/api'
import NodePicker from '@/officer/organisation/tree/NodePicker.vue'
import FormSheet from '@/shared/components/FormSheet.vue'
import { changeEnterprise, type Enterprise } from './api'

/** Lets another organisation cover the enterprise. */
const props = defineProps<{ enterprise: Enterprise }>()
const emit = defineEmits<{ close: []; done: [] }>()
const COVERING: NodeKind[] = ['committee', 'generalBranch', 'branch', 'jointBranch', 'cluster', 'grid']
const node = shallowRef<TreeNode>()

async function save() {
  await changeEnterprise(props.enterprise.id, 'cover', { node: node.value!.id })
  emit('done')
}
</script>

<template>
  <FormSheet
    :title="$t('enterprise.changeCover')"
    :confirm="$t('act.save')"
    testid="cover-save"
    :run="save"
    @close="emit('close')"
  >
    <NodePicker
      v-model="node"
      :label="$t('enterprise.newCover')"
      :except="enterprise.node"
      :kinds="COVERING"
      required
    />
  </FormSheet>
</template>
