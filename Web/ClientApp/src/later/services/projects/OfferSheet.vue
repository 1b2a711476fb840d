<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useRouter } from 'vue-router'
import { post } from '@/shared/api/http'
import type { HostUnit, ProjectStep } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import TextField from '@/shared/pages/TextField.vue'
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
    <TextField v-model="plan.title" :label="t('activity.fields.title')" testid="offer-title" :most="60" />
    <TextField v-model="plan.about" :label="t('projects.fields.about')" :rows="2" testid="offer-about" />
    <TextField v-model="plan.sites" :label="t('projects.fields.sites')" optional :most="60" />
    <TextField v-model="plan.partners" :label="t('projects.fields.partners')" optional :most="60" />
    <label class="field"
      ><span>{{ t('projects.fields.places') }}</span
      ><input v-model.number="plan.places" class="input" type="number" min="0" max="2000" required
    /></label>
    <fieldset v-for="(it, nth) in plan.steps" :key="nth" class="stack">
      <TextField v-model="it.title" :label="t('projects.fields.step', { n: nth + 1 })" :most="60" />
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
