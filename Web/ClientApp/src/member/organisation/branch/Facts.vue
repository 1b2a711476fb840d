<script setup lang="ts">
import { computed } from 'vue'
import type { NodeView } from '@/shared/api/wire'
import { useFormat } from '@/shared/format/useFormat'
import Composition from './Composition.vue'
import OnlineNames from './OnlineNames.vue'
import { useBranchWatch } from './useBranchWatch'

/** Who belongs to a node of the tree, a virtual branch or a life group, who leads it and who is there now. */
const props = defineProps<{ node: NodeView }>()
/** The people of a branch's 党小组 are its own. */
const members = computed(() =>
  props.node.children.some((it) => it.kind === 'group') ? props.node.subtreeMembers : props.node.members,
)
const { t, term, count } = useFormat()
const online = useBranchWatch(() => props.node)
const figures = computed(() => [
  { key: 'members', value: members.value },
  // While a gathering runs its seats say who is there.
  ...(props.node.live.length ? [] : [{ key: 'online', value: online.value }]),
  ...(props.node.subtreeMembers === members.value
    ? []
    : [{ key: 'subtree', value: props.node.subtreeMembers }]),
])
</script>

<template>
  <section class="card stack">
    <dl>
      <div v-for="it in figures" :key="it.key">
        <dt>{{ t(`branch.${it.key}`) }}</dt>
        <dd class="figure" :data-testid="`branch-${it.key}`">{{ count(it.value) }}</dd>
      </div>
    </dl>
    <Composition :rows="node.byCategory" />
  </section>
  <!-- What members founded names its leader itself. -->
  <section v-if="node.id.startsWith('b-')" class="card stack">
    <h2>{{ t('branch.officers') }}</h2>
    <p v-if="!node.officers.length" class="quiet">{{ t('branch.noOfficers') }}</p>
    <ul class="list">
      <li v-for="it in node.officers" :key="it.name + it.role" class="spread">
        <span>{{ it.name }}</span>
        <span class="quiet">{{ term('role', it.role) }}</span>
      </li>
    </ul>
  </section>
  <OnlineNames v-if="node.officer" :node="node.id" />
  <section v-if="node.children.length" class="card stack">
    <h2>{{ t('branch.children') }}</h2>
    <ul class="list">
      <li v-for="child in node.children" :key="child.id" class="spread">
        <RouterLink class="link" :to="`/branch/${child.id}`">{{ child.name }}</RouterLink>
        <span class="quiet figure">{{ t('common.people', { n: count(child.members) }) }}</span>
      </li>
    </ul>
  </section>
</template>

<style scoped>
dl {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 28px;
}
dt {
  color: var(--ink-2);
  font-size: 0.9375rem;
}
dd {
  font-size: 1.375rem;
  line-height: 1.35;
}
</style>
