using System.Collections;
using System.Collections.Concurrent;
using System.Reflection;

namespace Platform.Organisation;

/// <summary>One record of an answer. It is copied before its first change, because grains and caches share theirs.</summary>
internal sealed class AnswerRecord(object original)
{
    private static readonly ConcurrentDictionary<PropertyInfo, object?> Empties = new();

    public PersonShape Shape { get; } = PersonShape.From(original.GetType());

    public object Original { get; } = original;

    public object Current { get; private set; } = original;

    public WithheldLine Line { get; set; }

    public void Set(PropertyInfo property, object? value)
    {
        if (ReferenceEquals(property.GetValue(Current), value))
        {
            return;
        }

        if (ReferenceEquals(Current, Original))
        {
            // What `with` calls: the compiler gives every record this public method.
            Current = Original.GetType().GetMethod("<Clone>$")!.Invoke(Original, null)!;
        }

        property.SetValue(Current, value);
    }

    /// <summary>To null where the property allows it, and otherwise to an empty text or list, or to zero.</summary>
    public void Empty(PropertyInfo property) => Set(property, Empties.GetOrAdd(property, EmptyOf));

    private static object? EmptyOf(PropertyInfo property) =>
        property.PropertyType switch
        {
            _ when new NullabilityInfoContext().Create(property).ReadState == NullabilityState.Nullable => null,
            var type when type == typeof(string) => "",
            var type when PersonShape.ItemOf(type) is { } item => Array.CreateInstance(item, 0),
            var type => Activator.CreateInstance(type),
        };
}

/// <summary>Walks the records and lists of an answer, as far as they can hold that content.</summary>
/// <param name="skipsRoom">Leaves out the parts that were said in the room.</param>
internal sealed class AnswerTree(PersonalContent content, bool skipsRoom = false)
{
    public List<AnswerRecord> Records(object answer)
    {
        var found = new List<AnswerRecord>();
        Rewrite(answer, found.Add);
        return found;
    }

    public T Rewrite<T>(T answer, Action<AnswerRecord> change)
        where T : notnull =>
        (T)(answer is IEnumerable list ? RewriteList(list, change) : RewriteRecord(answer, change).Current);

    private AnswerRecord RewriteRecord(object value, Action<AnswerRecord> change)
    {
        var record = new AnswerRecord(value);
        foreach (var slot in record.Shape.Parts)
        {
            if (
                (slot.Content & content) != 0
                && !(skipsRoom && slot.IsSaidInRoom)
                && slot.Part.GetValue(value) is { } part
            )
            {
                record.Set(slot.Part, Rewrite(part, change));
            }
        }

        change(record);
        return record;
    }

    private object RewriteList(IEnumerable list, Action<AnswerRecord> change)
    {
        var lines = list.Cast<object>().Select(it => RewriteRecord(it, change)).ToList();
        if (lines.TrueForAll(static it => ReferenceEquals(it.Current, it.Original)))
        {
            return list;
        }

        object[] kept =
        [
            .. lines
                .Where(static it => it.Line != WithheldLine.IsDropped)
                .OrderBy(static it => it.Line == WithheldLine.GoesLast)
                .Select(static it => it.Current),
        ];
        var items = Array.CreateInstance(PersonShape.ItemOf(list.GetType())!, kept.Length);
        kept.CopyTo(items, 0);
        var asList = typeof(List<>).MakeGenericType(items.GetType().GetElementType()!);
        return list.GetType() == asList ? Activator.CreateInstance(asList, [items])! : items;
    }
}
