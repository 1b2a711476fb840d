<script setup lang="ts">
import { get } from '@/shared/api/http'
import type { MemberGap } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { usePaged } from '@/shared/reading/usePaged'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'
import Lines from './Lines.vue'
import { useOwner } from './useOwner'

/** Members of whom nobody is in charge. */
const props = defineProps<{ node: string }>()
const { t, term } = useFormat()
const owner = useOwner()
const lines = usePaged((_, after) => get('/api/gaps/members', { node: props.node, after }), {
  key: () => props.node,
})
// A registered member moves into a branch by a transfer; the others are invited into one.
const pathOf = ({ why, relation, node, branch }: MemberGap) =>
  why === 'noSecretary'
    ? `/org/offices?node=${branch}`
    : relation === 'registered' || relation === 'activityCard'
      ? '/org/unit-transfer'
      : `/org/pocket?node=${node}`
</script>

<template>
  <Lines :list="lines" :empty="t('coverage.noMember')" :heading="owner">
    <template #default="{ it }">
      <strong>{{ nameOf(it) || t('coverage.hidden') }}</strong>
      <p class="small quiet">
        {{ term('relation', it.relation) }} · {{ t(`coverage.why.${it.why}`) }}
        <span v-if="it.notJoined" class="tag">{{ t('coverage.notJoined') }}</span>
      </p>
    </template>
    <template #act="{ it }">
      <RouterLink class="button slim" :to="pathOf(it)">
        {{ t(`coverage.step.${it.step}`) }}<span class="sr-only"><PersonName :of="it" /></span>
      </RouterLink>
    </template>
  </Lines>
</template>
