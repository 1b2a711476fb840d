<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import ChoiceField from '@/member/elections/ChoiceField.vue'
import NumberField from '@/member/elections/NumberField.vue'
import OverviewCard from '@/member/elections/OverviewCard.vue'
import { post } from '@/shared/api/http'
import type { PostElectionsView, Role } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'

const { view, node } = defineProps<{ view: PostElectionsView; node: string }>()
const { t } = useFormat()
const router = useRouter()
const ELECTED = ['operations', 'finance', 'publicist'] as const
const form = ref<{ role: Role; nominationDays: number; votingDays: number; years: number }>()
const rows = computed(() =>
  view.elections.map((it) => ({
    to: `/posts/${it.id}`,
    what: t(`posts.role.${it.role}`),
    when: it.at,
    stage: t(`posts.stage.${it.stage}`),
    running: !!it.endsAt,
  })),
)
async function call() {
  const { id } = await post('/api/nodes/{id}/post-elections', form.value!, { id: node })
  await router.push(`/posts/${id}`)
}
</script>

<template>
  <OverviewCard
    :title="t('posts.title')"
    :lead="t('posts.lead')"
    :rows="rows"
    :start="view.mayCall && t('posts.call')"
    data-testid="posts"
    @start="form = { role: 'operations', nominationDays: 5, votingDays: 3, years: 1 }"
  >
    <FormSheet
      v-if="form"
      :title="t('posts.title')"
      :confirm="t('posts.call')"
      testid="post-call"
      :run="call"
      @close="form = undefined"
    >
      <ChoiceField
        v-model="form.role"
        :label="t('posts.post')"
        :options="ELECTED.map((it) => [it, t(`posts.role.${it}`)] as const)"
      />
      <p class="small quiet">{{ t(`posts.duty.${form.role}`) }}</p>
      <NumberField v-model="form.nominationDays" :label="t('posts.nominationDays')" :min="3" :max="14" />
      <NumberField v-model="form.votingDays" :label="t('posts.votingDays')" :min="1" :max="7" />
      <NumberField
        v-model="form.years"
        :label="t('elections.term')"
        :min="1"
        :max="5"
        data-testid="post-years"
      />
    </FormSheet>
  </OverviewCard>
</template>
