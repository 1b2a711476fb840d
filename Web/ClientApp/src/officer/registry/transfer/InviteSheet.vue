<script setup lang="ts">
import { shallowRef } from 'vue'
import { invite } from '@/member/registry/transfer/api'
import type { TreeNode } from '@/officer/organisation/tree/api'
import NodePicker from '@/officer/organisation/tree/NodePicker.vue'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Invites a member who stands in no branch, so that one has to be named. */
const props = defineProps<{ member: string; name: string }>()
const emit = defineEmits<{ close: []; done: [] }>()
const { t } = useFormat()
const branch = shallowRef<TreeNode>()

async function send() {
  await invite(props.member, branch.value!.id)
  emit('done')
}
</script>

<template>
  <FormSheet
    :title="name"
    :confirm="t('transfer.invite.send')"
    testid="invite-send"
    :run="send"
    @close="emit('close')"
  >
    <NodePicker
      v-model="branch"
      required
      :label="t('transfer.invite.branch')"
      :kinds="['branch', 'jointBranch']"
    />
  </FormSheet>
</template>
