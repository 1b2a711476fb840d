<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useReader } from '@/shared/reading/useReader'
import { changeEnterprise, readEnterprises, type Enterprise } from './api'
import type { NodeKind, TreeNode } from '@/officer/organisation/tree/api'
import { vFault } from '@/shared/components/faults'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import NodePicker from '@/officer/organisation/tree/NodePicker.vue'

/** An enterprise is closed or goes up in another; where it has an organisation of its own, its people may go to another. */
const props = defineProps<{ enterprise: Enterprise }>()
const emit = defineEmits<{ close: []; done: [] }>()
const HOLDS: readonly NodeKind[] = ['committee', 'generalBranch', 'branch', 'jointBranch']
const { t } = useFormat()
const merges = ref(false)
const typed = ref('')
const into = ref<string>()
const to = shallowRef<TreeNode>()
const { data, failure: fault } = useReader(
  () => readEnterprises({ q: typed.value.trim(), state: 'active' }),
  { typed },
)
const hits = computed(
  () => data.value?.enterprises.filter((it) => it.id !== props.enterprise.id).slice(0, 10) ?? [],
)

async function submit() {
  await changeEnterprise(props.enterprise.id, 'end', {
    into: merges.value ? into.value : '',
    to: to.value?.id ?? '',
  })
  emit('done')
}
</script>

<template>
  <FormSheet
    :title="t('enterprise.endTitle', { name: enterprise.name })"
    :confirm="t('enterprise.endSubmit')"
    testid="end-submit"
    :fault="fault"
    :run="submit"
    @close="emit('close')"
  >
    <p class="quiet">{{ t('enterprise.endLead') }}</p>
    <div class="choices" role="group" :aria-label="t('enterprise.end')">
      <label v-for="it in [false, true]" :key="String(it)" class="choice">
        <input
          v-model="merges"
          type="radio"
          name="end"
          :value="it"
          :data-testid="it ? 'end-merge' : 'end-close'"
        />
        <span>{{ t(it ? 'enterprise.endMerge' : 'enterprise.endClose') }}</span>
      </label>
    </div>
    <fieldset v-if="merges" class="field">
      <legend class="legend">{{ t('enterprise.endPick') }}</legend>
      <input
        v-model="typed"
        v-fault="!into && t('fault.choose')"
        class="input"
        type="search"
        :aria-label="t('enterprise.search')"
      />
      <label v-for="it in hits" :key="it.id" class="row">
        <input v-model="into" type="radio" name="into" :value="it.id" data-testid="end-into" />{{ it.name }}
      </label>
    </fieldset>
    <NodePicker
      v-if="enterprise.cover === 'own'"
      v-model="to"
      :label="t('enterprise.endTo')"
      :except="enterprise.node"
      :kinds="HOLDS"
    />
  </FormSheet>
</template>
