<script setup lang="ts">
import { watchEffect, computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { UnseenView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'

/** Whether presence in a virtual branch or club counts as being seen. The branch decides. */
const props = defineProps<{ node: string; view: UnseenView; reload: () => Promise<void> }>()
const { t, date } = useFormat()
// An open sheet keeps the policy that it began with, or its button would come to mean the opposite.
const source = ref<string>()
const policy = ref(props.view.policy)
watchEffect(() => source.value === undefined && (policy.value = props.view.policy))
const declines = computed(() => policy.value?.declines ?? false)
const change = computed(() => t(declines.value ? 'year.seen.accept' : 'year.seen.decline'))

async function save() {
  const version = policy.value?.version ?? 0
  const asked = { version, declines: !declines.value, source: source.value! }
  await post('/api/nodes/{id}/seen-policy', asked, { id: props.node }).finally(props.reload)
  source.value = undefined
}
</script>

<template>
  <section class="card stack">
    <div>
      <p>{{ t(declines ? 'year.seen.declines' : 'year.seen.counts') }}</p>
      <p v-if="view.policy" class="small quiet">
        {{ t('year.policy.since', { day: date(view.policy.since), source: view.policy.source }) }}
      </p>
    </div>
    <button v-if="view.maySet" type="button" class="button" @click="source = ''">{{ change }}</button>
    <FormSheet
      v-if="source !== undefined"
      :title="change"
      :confirm="t('year.unseen.save')"
      testid="seen-save"
      :run="save"
      @close="source = undefined"
    >
      <Field v-model="source" :label="t('year.policy.source')" limit="SetSeenPolicy.source" />
      <p class="small quiet">{{ t('year.seen.next') }}</p>
    </FormSheet>
  </section>
</template>
