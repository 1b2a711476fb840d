<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import Field from '@/shared/forms/Field.vue'
import { useReader } from '@/shared/reading/useReader'
import {
  changeNode,
  foundNode,
  kindsBelow,
  readPlace,
  readReach,
  type NodeKind,
  type NodeVerb,
  type TreeNode,
  type TreePlace,
} from './api'
import type { NodePaper } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import NodePicker from './NodePicker.vue'
import PaperFields from './PaperFields.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'
import { refusalOf } from '@/shared/api/refusal'

/** The form of one change, with what it carries along told before it is done. */
const props = defineProps<{ verb: NodeVerb | 'found'; place: TreePlace }>()
const emit = defineEmits<{ close: []; done: [id?: string] }>()
const { t, term, count } = useFormat()
const node = computed(() => props.place.node)
const kinds = kindsBelow(props.place.node.kind)
const kind = ref<NodeKind>(kinds[0] ?? 'branch')
const edit = useEdit({ name: 'tree.form.name' })
const name = ref(props.verb === 'rename' ? edit.begin(props.place.node).name : '')
const region = ref('')
const target = shallowRef<TreeNode>()
const clear = ref(false)
const paper = ref<NodePaper>({})
let sectorLine = props.place.sectorLine
const sectorName = (id: string) => [target.value, ...sectorLine].find((it) => it?.id === id)?.name
const sectorEdit = useEdit({ sector: ['tree.form.sectorTo', sectorName] })
sectorEdit.begin({ sector: node.value.sectorParent })

const LEADS: readonly NodeKind[] = ['committee', 'alliance', 'cluster', 'grid']
const counts = ['move', 'merge', 'dissolve'].includes(props.verb)
const empty = computed(() => {
  const it = reach.value
  return !!it && !it.own && !it.children && !it.sectorChildren
})
const picks = computed(
  () =>
    ['move', 'merge'].includes(props.verb) ||
    (props.verb === 'dissolve' && !!reach.value && !empty.value) ||
    (props.verb === 'sector' && !clear.value),
)
const preview = computed(() => {
  const it = reach.value
  if (!it) return ''
  if (props.verb === 'move')
    return t('tree.form.previewMove', { nodes: count(it.nodes), members: count(it.members) })
  if (props.verb === 'dissolve' && empty.value) return t('tree.form.dissolveEmpty')
  return t('tree.form.previewMerge', {
    members: count(it.own),
    children: count(it.children),
    name: node.value.name,
  })
})
const label = computed(
  () =>
    ({
      move: t('tree.form.moveTo'),
      merge: t('tree.form.mergeInto'),
      dissolve: t('tree.form.dissolveTo'),
      sector: t('tree.form.sectorTo'),
    })[props.verb as string] ?? '',
)

const { data: reach, refusal: fault } = useReader(() => readReach(node.value.id), { when: () => counts })

/** A clash tells only the id of the sector that somebody else has chosen. */
async function readSectorName(error: unknown): Promise<never> {
  if (refusalOf(error).rule === 'edit.clash') sectorLine = (await readPlace(node.value.id)).sectorLine
  throw error
}

function send() {
  const id = node.value.id
  const to = target.value?.id ?? ''
  switch (props.verb) {
    case 'found':
      return foundNode({
        kind: kind.value,
        name: name.value.trim(),
        parent: id,
        region: region.value.trim(),
      })
    case 'rename':
      return edit.save({ name: name.value.trim() }, (values, was) =>
        changeNode(id, 'rename', { ...values, was }),
      )
    case 'move':
      return changeNode(id, 'move', { parent: to, paper: paper.value })
    case 'merge':
      return changeNode(id, 'merge', { into: to, paper: paper.value })
    case 'sector':
      return sectorEdit.save({ sector: clear.value ? '' : to }, (values, was) =>
        changeNode(id, 'sector', { ...values, was }).catch(readSectorName),
      )
    default:
      return changeNode(id, 'dissolve', { to: empty.value ? '' : to, paper: paper.value })
  }
}

async function submit() {
  const ack = await send()
  emit('done', props.verb === 'dissolve' && empty.value ? node.value.parent : ack?.id)
}

const cap = (word: string) => word.charAt(0).toUpperCase() + word.slice(1)
</script>

<template>
  <FormSheet
    :title="t(`tree.form.${verb}Title`, { name: node.name })"
    :confirm="t(`tree.form.submit${cap(verb)}`)"
    testid="form-submit"
    :blocked="counts && !reach"
    :fault="fault"
    :run="submit"
    @close="emit('close')"
  >
    <fieldset v-if="verb === 'found'" class="field">
      <legend class="legend">{{ t('tree.form.kind') }}</legend>
      <div class="choices">
        <label v-for="it in kinds" :key="it" class="choice">
          <input v-model="kind" type="radio" name="kind" :value="it" />
          <span>{{ term('kind', it) }}</span>
        </label>
      </div>
    </fieldset>
    <Field
      v-if="verb === 'found' || verb === 'rename'"
      v-model="name"
      :label="t('tree.form.name')"
      limit="FoundNode.name"
      testid="form-name"
    />
    <Field
      v-if="verb === 'found'"
      v-model="region"
      :label="t('tree.region')"
      limit="FoundNode.region"
      optional
      :placeholder="t('tree.form.regionHint')"
    />
    <label v-if="verb === 'sector' && node.sectorParent" class="row">
      <input v-model="clear" type="checkbox" data-testid="form-clear" />{{ t('tree.form.sectorClear') }}
    </label>
    <NodePicker
      v-if="picks"
      v-model="target"
      required
      :label="label"
      :except="node.id"
      :kinds="verb === 'sector' ? LEADS : undefined"
    />
    <p v-if="counts" class="preview" role="status" data-testid="form-preview">
      {{ reach ? preview : t('tree.form.counting') }}
    </p>
    <div v-if="reach" class="small" data-testid="form-posts">
      <template v-if="verb !== 'move' && reach.posts.length">
        <p>{{ t('tree.posts.end') }}</p>
        <ul>
          <li v-for="(it, at) in reach.posts" :key="at">{{ it.name }} · {{ term('role', it.role) }}</li>
        </ul>
      </template>
      <p v-else>{{ t('tree.posts.none') }}</p>
      <p v-if="verb !== 'move'" class="quiet">{{ t('tree.posts.final') }}</p>
    </div>
    <template v-if="counts">
      <PaperFields v-model="paper" />
      <p class="tiny quiet">{{ t('tree.paper.effect') }}</p>
    </template>
  </FormSheet>
</template>

<style scoped>
.preview {
  padding: 10px 14px;
  border-radius: var(--r-m);
  background: var(--ochre-soft);
  color: var(--ochre);
}
</style>
