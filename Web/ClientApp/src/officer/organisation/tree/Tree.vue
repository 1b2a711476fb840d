<script setup lang="ts">
import { computed, reactive, ref, shallowRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import Field from '@/shared/forms/Field.vue'
import { useReader } from '@/shared/reading/useReader'
import { readTree, type Line, type TreeNode } from './api'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useWide } from '@/shared/components/useWide'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import NodePanel from './NodePanel.vue'
import TreeList from './TreeList.vue'
import { useEnded } from './useEnded'

/** The tree from the officer's own organisations downwards, and the one chosen: side by side, on a phone one after the other. */
const props = defineProps<{ id?: string }>()
const { t, term, date } = useFormat()
const router = useRouter()
const line = ref<Line>('territory')
const open = reactive(new Set<string>())
const changes = ref(0)
const { ended, load: loadEnded } = useEnded()
const typed = ref('')
const lines: readonly Line[] = ['territory', 'sector']
const tops = shallowRef<TreeNode[]>([])
const wide = useWide(1100)
/** Where there is room for both, the first is open until another is chosen. */
const shown = computed(() => props.id ?? (wide.value ? tops.value[0]?.id : undefined))

const {
  data: found,
  failure,
  load: search,
} = useReader(
  async () => {
    if (!typed.value.trim() || !tops.value.length) return undefined
    const pages = await Promise.all(tops.value.map((it) => readTree(it.id, line.value, typed.value)))
    return pages.flatMap((it) => it.nodes)
  },
  { key: () => [line.value, tops.value.map((it) => it.id)], typed },
)

/** Opens the way to the one chosen, so that it is seen where it stands. */
const reveal = (above: string[]) => above.forEach((id) => open.add(id))
const toggle = (id: string) => open.delete(id) || open.add(id)
watch(tops, (all) => all.length === 1 && open.add(all[0]!.id))

async function changed(id?: string) {
  changes.value++
  await Promise.all([search(), loadEnded()])
  if (id && id !== props.id) await router.push(`/org/tree/${id}`)
}
</script>

<template>
  <div class="page split" :class="{ chosen: id }">
    <div class="stack">
      <PageTitle />
      <section class="card stack" :aria-label="t('tree.title')">
        <div class="choices" role="group" :aria-label="t('tree.lines.label')">
          <label v-for="it in lines" :key="it" class="choice">
            <input v-model="line" type="radio" name="line" :value="it" :data-testid="`line-${it}`" />
            <span>{{ t(`tree.lines.${it}`) }}</span>
          </label>
        </div>
        <Field
          v-model="typed"
          :label="t('tree.search')"
          optional
          type="search"
          :placeholder="t('tree.searchHint')"
          testid="tree-search"
        />
        <template v-if="found || failure">
          <h2>{{ t('tree.found') }}</h2>
          <StateBlock v-if="failure" :refusal="failure" retry @retry="search" />
          <p v-else-if="!found?.length" class="quiet" role="status">
            {{ t('tree.noneFound') }}
          </p>
          <ul v-if="!failure" class="list" data-testid="tree-found">
            <li v-for="node in found" :key="node.id">
              <RouterLink :to="`/org/tree/${node.id}`" class="hit" data-testid="tree-hit">
                <strong>{{ node.name }}</strong>
                <span class="small quiet">{{ term('kind', node.kind) }} · {{ node.parentName }}</span>
              </RouterLink>
            </li>
          </ul>
        </template>
        <TreeList
          v-show="!found && !failure"
          :line="line"
          :changes="changes"
          :open="open"
          :chosen="shown"
          @read="tops = $event"
          @toggle="toggle"
        />
      </section>
      <details v-if="ended.length" class="card fold" data-testid="tree-ended">
        <summary>{{ t('tree.ended.title') }}</summary>
        <ul class="list">
          <li v-for="node in ended" :key="node.id">
            <RouterLink :to="`/org/tree/${node.id}`" class="hit">
              <strong>{{ node.name }}</strong>
              <span class="small quiet">{{ t('tree.ended.on', { day: date(node.endedAt) }) }}</span>
            </RouterLink>
          </li>
        </ul>
      </details>
    </div>
    <div class="stack">
      <template v-if="shown">
        <RouterLink to="/org/tree" class="link back" data-testid="tree-back">{{ t('tree.back') }}</RouterLink>
        <NodePanel :id="shown" :key="shown" :line="line" @changed="changed" @placed="reveal" />
      </template>
      <StateBlock v-else :text="t('tree.choose')" />
    </div>
  </div>
</template>

<style scoped>
.hit {
  display: grid;
  text-decoration: none;
}
.hit:hover strong {
  text-decoration: underline;
}
</style>
