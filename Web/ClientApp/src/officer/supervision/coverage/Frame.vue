<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import type { TreeNode } from '@/officer/organisation/tree/api'
import NodePicker from '@/officer/organisation/tree/NodePicker.vue'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useQuery } from './useQuery'

/** What the pages about coverage share: the organisation that they are about. */
defineProps<{
  /** The organisation, and when its figures were counted. */
  about?: { nodeName: string; at: number; mayName: boolean }
}>()
const { t, dayClock } = useFormat()
const node = useQuery('node')
const choosing = ref(false)
const chosen = shallowRef<TreeNode>()

async function choose() {
  node.value = chosen.value!.id
  choosing.value = false
}
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <p v-if="about" class="spread">
      <span>{{ about.nodeName }}<br /><span class="small quiet">{{ dayClock(about.at) }}</span></span>
      <button v-if="about.mayName" type="button" class="button slim" @click="choosing = true">
        {{ t('coverage.otherNode') }}
      </button>
    </p>
    <slot />
    <FormSheet
      v-if="choosing"
      :title="t('coverage.otherNode')"
      :confirm="t('act.confirm')"
      testid="coverage-node"
      :run="choose"
      @close="choosing = false"
    >
      <NodePicker v-model="chosen" required :label="t('coverage.node')" />
    </FormSheet>
  </div>
</template>

<style scoped>
.ways {
  gap: 0 20px;
}
</style>
