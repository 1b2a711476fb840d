<script setup lang="ts">
import { computed } from 'vue'
import Icon from '@/shared/components/Icon.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import type { Tree } from './useTree'

/** One level of the tree; a level below is read when it is opened. */
const props = defineProps<{ tree: Tree; parent: string; chosen?: string }>()
const { t, term } = useFormat()
const here = computed(() => props.tree.below.get(props.parent))
</script>

<template>
  <ul :class="{ top: !parent }">
    <li v-for="node in here?.nodes" :key="node.id">
      <div class="line" :class="{ chosen: node.id === chosen }">
        <button
          v-if="node.below"
          type="button"
          class="twist"
          :aria-expanded="tree.open.has(node.id)"
          :aria-label="t(tree.open.has(node.id) ? 'tree.collapse' : 'tree.expand', { name: node.name })"
          @click="tree.toggle(node.id)"
        >
          <Icon name="chevron" :class="{ down: tree.open.has(node.id) }" />
        </button>
        <span v-else class="twist" />
        <RouterLink
          :to="`/org/tree/${node.id}`"
          :aria-current="node.id === chosen ? 'true' : undefined"
          data-testid="tree-node"
          :data-id="node.id"
        >
          <span class="name">{{ node.name }}</span>
          <span class="small quiet">{{ term('kind', node.kind) }}</span>
        </RouterLink>
      </div>
      <TreeList v-if="node.below && tree.open.has(node.id)" :tree="tree" :parent="node.id" :chosen="chosen" />
    </li>
    <li v-if="here?.busy" class="quiet small note">
      <span role="status">{{ t('common.loading') }}</span>
    </li>
    <li v-else-if="here?.refusal" class="note">
      <RefusalNote :refusal="here.refusal" />
      <button type="button" class="button slim" @click="tree.load(parent)">{{ t('act.retry') }}</button>
    </li>
    <li v-else-if="here && parent && !here.nodes.length" class="quiet small note">
      {{ t('tree.noneBelow') }}
    </li>
    <li v-if="here?.next && !here.busy" class="note">
      <button type="button" class="button slim" @click="tree.load(parent, true)">{{ t('tree.more') }}</button>
    </li>
  </ul>
</template>

<style scoped>
ul {
  padding-left: 18px;
}
ul.top {
  padding-left: 0;
}
.line {
  display: flex;
  align-items: stretch;
  border-radius: var(--r-m);
}
.line.chosen {
  background: var(--sunken);
}
.line a {
  flex: 1;
  min-width: 0;
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  align-content: center;
  gap: 0 8px;
  min-height: 40px;
  padding: 6px 8px 6px 0;
  color: inherit;
  text-decoration: none;
}
.line a:hover .name {
  text-decoration: underline;
}
.twist {
  flex: none;
  width: 36px;
  display: grid;
  place-items: center;
  padding: 0;
}
.twist svg {
  width: 1rem;
  height: 1rem;
  transition: transform 0.15s;
}
.twist svg.down {
  transform: rotate(90deg);
}
.note {
  padding: 4px 8px 8px 36px;
}
</style>
