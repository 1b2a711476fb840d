<script setup lang="ts">
import { watch } from 'vue'
import Icon from '@/shared/components/Icon.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { usePaged } from '@/shared/reading/usePaged'
import { readTree, type Line, type TreeNode } from './api'

/** One level of the tree; a level below is read when it is opened. */
const props = defineProps<{
  line: Line
  /** Grows whenever the tree has been changed. */
  changes: number
  open: Set<string>
  parent?: string
  chosen?: string
}>()
const emit = defineEmits<{ read: [nodes: TreeNode[]]; toggle: [id: string] }>()
const { t, term } = useFormat()
const {
  items: nodes,
  next,
  busy,
  failure,
  load,
  more,
} = usePaged(
  async (_, from) => {
    const page = await readTree(props.parent, props.line, undefined, from && JSON.parse(from))
    return { items: page.nodes, next: page.next && JSON.stringify(page.next) }
  },
  { key: () => [props.parent, props.line] },
)
watch(() => props.changes, load)
watch(nodes, (read) => read && emit('read', read))
</script>

<template>
  <ul :class="{ top: !parent }">
    <li v-for="node in nodes" :key="node.id">
      <div class="line" :class="{ chosen: node.id === chosen }">
        <button
          v-if="node.below"
          type="button"
          class="twist"
          :aria-expanded="open.has(node.id)"
          :aria-label="t(open.has(node.id) ? 'tree.collapse' : 'tree.expand', { name: node.name })"
          @click="emit('toggle', node.id)"
        >
          <Icon name="chevron" :class="{ down: open.has(node.id) }" />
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
      <TreeList
        v-if="node.below && open.has(node.id)"
        v-bind="props"
        :parent="node.id"
        @toggle="emit('toggle', $event)"
      />
    </li>
    <li v-if="busy && (!nodes || next)" class="quiet small note">
      <span role="status">{{ t('common.loading') }}</span>
    </li>
    <li v-else-if="failure" class="note">
      <RefusalNote :refusal="failure" />
      <button type="button" class="button slim" @click="load">{{ t('act.retry') }}</button>
    </li>
    <li v-else-if="parent && nodes?.length === 0" class="quiet small note">
      {{ t('tree.noneBelow') }}
    </li>
    <li v-if="next && !busy" class="note">
      <button type="button" class="button slim" @click="more">{{ t('tree.more') }}</button>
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
