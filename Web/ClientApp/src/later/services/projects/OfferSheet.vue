<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useRouter } from 'vue-router'
import { post } from '@/shared/api/http'
import type { HostUnit, ProjectStep } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import UnitSelect from '../UnitSelect.vue'

const props = defineProps<{ units: HostUnit[] }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useFormat()
const router = useRouter()
const node = ref(props.units[0]!.id)
const plan = reactive({
  title: '',
  about: '',
  sites: '',
  partners: '',
  places: 0,
  steps: [] as ProjectStep[],
})

async function send() {
  const { id } = await post('/api/projects', { node: node.value, plan })
  await router.push(`/activities/projects/${id}`)
}
</script>

<template>
  <FormSheet
    :title="t('projects.offer')"
    :confirm="t('projects.publish')"
    testid="offer-send"
    draft
    :run="send"
    @close="emit('close')"
  >
    <UnitSelect v-model="node" :label="t('projects.fields.node')" :units="units" />
    <Field
      v-model="plan.title"
      :label="t('activity.fields.title')"
      limit="ProjectPlan.title"
      testid="offer-title"
    />
    <Field
      v-model="plan.about"
      :label="t('projects.fields.about')"
      limit="ProjectPlan.about"
      testid="offer-about"
    />
    <Field v-model="plan.sites" :label="t('projects.fields.sites')" limit="ProjectPlan.sites" optional />
    <Field
      v-model="plan.partners"
      :label="t('projects.fields.partners')"
      limit="ProjectPlan.partners"
      optional
    />
    <Field
      v-model="plan.places"
      :label="t('projects.fields.places')"
      type="number"
      min="0"
      max="2000"
      name="places"
    />
    <fieldset v-for="(it, nth) in plan.steps" :key="nth" class="stack">
      <Field
        v-model="it.title"
        :label="t('projects.fields.step', { n: nth + 1 })"
        limit="ProjectPlan.title"
      />
      <input
        v-model="it.day"
        class="input"
        type="date"
        required
        :aria-label="t('projects.fields.day', { n: nth + 1 })"
      />
    </fieldset>
    <p class="small quiet">{{ t(plan.steps.length ? 'projects.longRule' : 'projects.rule') }}</p>
    <p class="row">
      <button type="button" class="button slim" @click="plan.steps.push({ day: '', title: '' })">
        {{ t('projects.addStep') }}
      </button>
      <button v-if="plan.steps.length" type="button" class="button slim bare" @click="plan.steps.pop()">
        {{ t('activity.removeLast') }}
      </button>
    </p>
  </FormSheet>
</template>
