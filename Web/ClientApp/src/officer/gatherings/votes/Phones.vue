<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { NodeVotingView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'

/** Whether an organisation may hold secret votes on phones. The level above grants and withdraws it. */
const props = defineProps<{ node: string; view: NodeVotingView; reload: () => Promise<unknown> }>()
const { t, date } = useFormat()
const allowed = computed(() => (props.view.phones?.until ?? '') >= props.view.today)
const action = computed(() => t(allowed.value ? 'votes.phones.withdraw' : 'votes.phones.allow'))
const form = ref<{ reason: string; until?: string }>()

async function save() {
  await post('/api/nodes/{id}/phone-votes', form.value!, { id: props.node })
  form.value = undefined
  await props.reload()
}
</script>

<template>
  <section class="card stack" data-testid="phone-votes" :data-allowed="allowed">
    <h2>{{ t('votes.phones.title') }}</h2>
    <p>
      {{
        allowed
          ? t('votes.phones.until', { day: date(view.phones!.until!), reason: view.phones!.reason })
          : t('votes.phones.paper')
      }}
    </p>
    <p v-if="view.above">
      <button type="button" class="button slim" data-testid="phones-change" @click="form = { reason: '' }">
        {{ action }}
      </button>
    </p>
    <FormSheet
      v-if="form"
      :title="`${view.name} · ${t('votes.phones.title')}`"
      :confirm="action"
      testid="phones-save"
      :run="save"
      @close="form = undefined"
    >
      <Field
        v-model="form.reason"
        :label="t('votes.reason')"
        limit="AllowPhones.reason"
        testid="phones-reason"
      />
      <Field
        v-if="!allowed"
        v-model="form.until"
        :label="t('votes.phones.lastDay')"
        type="date"
        :min="view.today"
        testid="phones-until"
      />
    </FormSheet>
  </section>
</template>
