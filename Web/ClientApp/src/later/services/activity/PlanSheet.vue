<script setup lang="ts">
import { reactive, ref } from 'vue'
import { get, post } from '@/shared/api/http'
import type { ActivityPage, HostUnit } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { fromField, toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { fieldsUnder, useEdit } from '@/shared/forms/edits/useEdit'
import { WaitsFor } from '@/member/core/flows/lazy'
import UnitSelect from '../UnitSelect.vue'

/** Proposes an activity to one of `units`, or changes `activity`. */
const KINDS = ['roadshow', 'matching', 'sharing', 'visit', 'aid', 'show', 'other'] as const
const MAX_OPTIONS = 3
const props = defineProps<{ units?: HostUnit[]; activity?: ActivityPage }>()
const emit = defineEmits<{ close: []; saved: [id: string] }>()
const { t, dayClock } = useFormat()
// The page goes on reading while the sheet is open; what is saved names the plan that it began with.
const was = props.activity
const planOf = ({ revision, brief, about, place, options }: ActivityPage) => ({
  ...brief,
  version: revision,
  about,
  place,
  options: options.map(({ title, startsAt, endsAt, places }) => ({ title, startsAt, endsAt, places })),
})
const edit = useEdit(
  {
    ...fieldsUnder('activity.fields', ['title', 'place', 'about']),
    kind: ['activity.fields.kind', (it: string) => t(`activity.kinds.${it}`)],
    membersOnly: 'activity.membersOnly',
    options: [
      'activity.fields.options',
      (all: ActivityPage['options']) =>
        all.map((it) => [it.title, dayClock(it.startsAt), dayClock(it.endsAt), it.places]),
    ],
  },
  async () => planOf(await get('/api/activities/{id}', { id: was!.brief.id })),
)
if (was) edit.begin(planOf(was))
const node = ref(props.units?.[0]?.id ?? '')
const form = reactive({
  kind: was?.brief.kind ?? 'sharing',
  title: was?.brief.title ?? '',
  about: was?.about ?? '',
  place: was?.place ?? '',
  membersOnly: was?.brief.membersOnly ?? false,
})
const options = reactive(
  was?.options.map((it) => ({
    title: it.title,
    from: toField(it.startsAt),
    to: toField(it.endsAt),
    places: it.places,
  })) ?? [{ title: '', from: '', to: '', places: 30 }],
)

async function save() {
  const plan = {
    ...form,
    options: options.map(({ from, to, ...it }) => ({
      ...it,
      startsAt: fromField(from),
      endsAt: fromField(to),
    })),
  }
  if (was)
    await edit.save({ ...plan, version: was.revision }, ({ version, ...plan }) =>
      post('/api/activities/{id}', { revision: version, plan }, { id: was.brief.id }),
    )
  emit('saved', was?.brief.id ?? (await post('/api/activities', { node: node.value, plan })).id)
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t(was ? 'activity.change' : 'activity.propose')"
    :confirm="t(was ? 'act.save' : 'activity.send')"
    testid="plan-save"
    :draft="!activity"
    :run="save"
    @close="emit('close')"
  >
    <UnitSelect v-if="units" v-model="node" :label="t('activity.fields.node')" :units="units" />
    <WaitsFor v-if="units && node" flow="activity" :node="node" />
    <fieldset>
      <legend class="legend">{{ t('activity.fields.kind') }}</legend>
      <div class="choices">
        <label v-for="it in KINDS" :key="it" class="choice"
          ><input v-model="form.kind" type="radio" name="kind" :value="it" /><span>{{
            t(`activity.kinds.${it}`)
          }}</span></label
        >
      </div>
    </fieldset>
    <p v-if="form.kind === 'aid'" class="small">{{ t('activity.households') }}</p>
    <Field
      v-model="form.title"
      :label="t('activity.fields.title')"
      limit="ActivityPlan.title"
      testid="plan-title"
    />
    <Field
      v-model="form.place"
      :label="t('activity.fields.place')"
      limit="ActivityPlan.place"
      testid="plan-place"
    />
    <Field v-model="form.about" :label="t('activity.fields.about')" limit="ActivityPlan.about" optional />
    <fieldset>
      <legend class="legend">{{ t('activity.fields.who') }}</legend>
      <div class="choices">
        <label v-for="it in [false, true]" :key="`${it}`" class="choice"
          ><input v-model="form.membersOnly" type="radio" name="who" :value="it" /><span>{{
            t(it ? 'activity.membersOnly' : 'activity.everybody')
          }}</span></label
        >
      </div>
    </fieldset>
    <fieldset v-for="(it, nth) in options" :key="nth" class="stack">
      <Field
        v-if="options.length > 1"
        v-model="it.title"
        :label="t('activity.fields.option', { n: nth + 1 })"
        limit="ActivityOption.title"
        optional
      />
      <Field v-model="it.from" :label="t('activity.fields.from')" type="datetime-local" testid="plan-from" />
      <Field
        v-model="it.to"
        :label="t('activity.fields.to')"
        type="datetime-local"
        :min="it.from"
        testid="plan-to"
      />
      <Field
        v-model="it.places"
        :label="t('activity.fields.places')"
        type="number"
        min="1"
        max="2000"
        testid="plan-places"
      />
    </fieldset>
    <p class="row">
      <button
        v-if="options.length < MAX_OPTIONS"
        type="button"
        class="button slim"
        @click="options.push({ ...options.at(-1)!, title: '' })"
      >
        {{ t('activity.addOption') }}
      </button>
      <button v-if="options.length > 1" type="button" class="button slim bare" @click="options.pop()">
        {{ t('activity.removeLast') }}
      </button>
    </p>
    <p v-if="units" class="small quiet">{{ t('activity.proposeHint') }}</p>
  </FormSheet>
</template>
