<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/shared/api/http'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import NodePicker from '@/officer/organisation/offices/NodePicker.vue'
import { useDeskNode } from '@/officer/organisation/offices/useDeskNode'
import { useReader } from '@/shared/reading/useReader'
import PersonName from '@/shared/pages/PersonName.vue'

/** Whom the branch congratulates in a month, so that nobody's day is forgotten. */
const { t, monthOf } = useFormat()
const desk = useDeskNode()
const month = ref<number>()

const {
  data: page,
  refusal,
  load,
} = useReader(() => get('/api/nodes/{id}/birthdays', { id: desk.node.value, month: month.value }), {
  key: () => [desk.node.value, month.value],
  when: () => desk.node.value,
})
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <StateBlock v-if="desk.refusal.value" :refusal="desk.refusal.value" retry @retry="desk.load" />
    <Loading v-else-if="!desk.nodes.value" />
    <template v-else>
      <NodePicker v-model="desk.node.value" :nodes="desk.nodes.value" />
      <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
      <Loading v-else-if="!page" :rows="5" />
      <section v-else class="card stack">
        <Field
          :model-value="page.month"
          :label="t('members.month')"
          optional
          testid="birthday-month"
          @update:model-value="month = $event"
        >
          <option v-for="n in 12" :key="n" :value="n">{{ monthOf(n) }}</option>
        </Field>
        <p class="small quiet">{{ t('members.noted') }}</p>
        <p v-if="page.more" class="small">{{ t('development.more') }}</p>
        <p v-if="!page.birthdays.length" class="quiet">{{ t('members.noBirthdays') }}</p>
        <ul v-else class="list" data-testid="birthdays">
          <li v-for="it in page.birthdays" :key="it.member" class="spread">
            <span
              ><b><PersonName :of="it" /></b><br /><span class="small quiet"
                >{{ it.nodeName }} · {{ it.joined }}</span
              ></span
            >
            <span class="tag">{{ t('members.years', { n: it.years }) }}</span>
          </li>
        </ul>
      </section>
    </template>
  </div>
</template>
