using System.Collections.Concurrent;
using System.Reflection;

namespace Platform.Organisation;

/// <summary>What can stand anywhere inside a type.</summary>
[Flags]
public enum PersonalContent
{
    None = 0,
    Names = 1,
    Hints = 2,
    PrivateTexts = 4,
}

/// <summary>Where a record holds people and private texts, read once from its marks.</summary>
public sealed class PersonShape
{
    private static readonly ConcurrentDictionary<Type, PersonShape> Shapes = new();
    private static readonly ConcurrentDictionary<Type, PersonalContent> Contents = new();

    private readonly Type _type;

    private PersonShape(Type type)
    {
        _type = type;
        var properties = PropertiesOf(type);
        Names = [.. Marked<NameOfAttribute>().Select(it => NameSlotOf(it.Property, it.Mark))];
        Texts = [.. Marked<NamesInTextAttribute>().Select(it => new TextSlot(it.Property, Find(it.Mark.Member)))];
        IdLists = [.. Marked<IdsOfNamedAttribute>().Select(static it => it.Property)];
        PrivateTexts =
        [
            .. Marked<PrivateTextAttribute>()
                .Select(it => new PrivateSlot(it.Property, Find(it.Mark.By), Find(it.Mark.At), it.Mark.OnlyAfterReset)),
        ];
        Hint = Names is [] ? null : Array.Find(properties, IsHint);
        Hints = Array.Find(properties, IsHints);
        Parts =
        [
            .. properties
                .Select(static it => new PartSlot(
                    it,
                    ContentOf(it.PropertyType),
                    it.IsDefined(typeof(SaidInRoomAttribute))
                ))
                .Where(static it => it.Content != PersonalContent.None),
        ];

        IEnumerable<(PropertyInfo Property, T Mark)> Marked<T>()
            where T : Attribute =>
            from property in properties
            from mark in property.GetCustomAttributes<T>()
            select (property, mark);
    }

    internal NameSlot[] Names { get; }

    internal TextSlot[] Texts { get; }

    internal PropertyInfo[] IdLists { get; }

    internal PrivateSlot[] PrivateTexts { get; }

    /// <summary>The hint beside the record's first name.</summary>
    internal PropertyInfo? Hint { get; }

    /// <summary>The hints of everybody in the answer, by member.</summary>
    internal PropertyInfo? Hints { get; }

    internal PartSlot[] Parts { get; }

    public static PersonalContent ContentOf(Type type) =>
        Contents.GetOrAdd(type, static it =>
            Reachable(it)
                .SelectMany(PropertiesOf)
                .Aggregate(PersonalContent.None, static (all, property) => all | ContentOf(property))
        );

    /// <summary>The types that a value of this type can hold, itself included, except those of .NET.</summary>
    public static HashSet<Type> Reachable(Type type)
    {
        var (found, waiting) = (new HashSet<Type>(), new Stack<Type>([type]));
        while (waiting.TryPop(out var next))
        {
            if (ItemOf(next) is { } item)
            {
                waiting.Push(item);
            }
            else if (!IsOfFramework(next) && found.Add(next))
            {
                Array.ForEach(PropertiesOf(next), it => waiting.Push(it.PropertyType));
            }
        }

        return found;
    }

    /// <exception cref="MissingMemberException">A mark names a property that the type does not have.</exception>
    public static PersonShape From(Type type) => Shapes.GetOrAdd(type, static it => new PersonShape(it));

    /// <summary>Null for a type that is no list.</summary>
    internal static Type? ItemOf(Type type) =>
        type.IsArray ? type.GetElementType()
        : type.GenericTypeArguments is [var item] && type.IsAssignableTo(typeof(System.Collections.IEnumerable)) ? item
        : null;

    // Everything else is searched for marks, so that no new project or namespace can escape the filter.
    private static bool IsOfFramework(Type type) => type.Namespace?.Split('.') is ["System" or "Microsoft", ..];

    // A computed property follows from the others.
    private static PropertyInfo[] PropertiesOf(Type type) =>
        Array.FindAll(type.GetProperties(BindingFlags.Public | BindingFlags.Instance), static it => it.CanWrite);

    private static PersonalContent ContentOf(PropertyInfo property) =>
        property switch
        {
            _ when property.IsDefined(typeof(NameOfAttribute)) => PersonalContent.Names,
            _ when property.IsDefined(typeof(NamesInTextAttribute)) => PersonalContent.Names,
            _ when property.IsDefined(typeof(PrivateTextAttribute)) => PersonalContent.PrivateTexts,
            _ when IsHint(property) || IsHints(property) => PersonalContent.Hints,
            _ => PersonalContent.None,
        };

    private static bool IsHint(PropertyInfo property) => property.PropertyType == typeof(NamesakeHint);

    private static bool IsHints(PropertyInfo property) =>
        property.Name == "Namesakes" && property.PropertyType == typeof(Dictionary<string, NamesakeHint>);

    private NameSlot NameSlotOf(PropertyInfo name, NameOfAttribute mark)
    {
        var member = Find(mark.Member)!;
        PropertyInfo[] emptied = [name, .. mark.Also.Select(it => Find(it)!)];
        return new NameSlot(name, member, Find(mark.At), mark.KeepsId ? emptied : [member, .. emptied], mark.Line);
    }

    private PropertyInfo? Find(string? name) =>
        name is null ? null : _type.GetProperty(name) ?? throw new MissingMemberException(_type.Name, name);
}

internal sealed record NameSlot(
    PropertyInfo Name,
    PropertyInfo Member,
    PropertyInfo? At,
    PropertyInfo[] Emptied,
    WithheldLine Line
)
{
    /// <summary>Null where the record names nobody here.</summary>
    public Listed? In(object record) =>
        Member.GetValue(record) is string { Length: > 0 } member && Name.GetValue(record) is string { Length: > 0 }
            ? new Listed(member, At?.GetValue(record) as string)
            : null;
}

internal sealed record TextSlot(PropertyInfo Text, PropertyInfo? Member)
{
    public IEnumerable<NamingText> In(object record) =>
        (Text.GetValue(record) as string[] ?? [Text.GetValue(record) as string ?? ""])
            .Where(static it => it.Length > 0)
            .Select(it => Naming(record, it));

    /// <summary>The text, or the list of texts, in its new wording.</summary>
    public object? Reworded(object record, Dictionary<NamingText, string> wordings) =>
        Text.GetValue(record) switch
        {
            string text => wordings.GetValueOrDefault(Naming(record, text), text),
            string[] texts => Array.ConvertAll(texts, it => wordings.GetValueOrDefault(Naming(record, it), it)),
            _ => null,
        };

    private NamingText Naming(object record, string text) => new(text, Member?.GetValue(record) as string);
}

internal sealed record PrivateSlot(PropertyInfo Text, PropertyInfo? By, PropertyInfo? At, bool OnlyAfterReset)
{
    public bool IsKeptFrom(string member, AccountDoubt doubt, object record)
    {
        var isOwn = By is null || member.Equals(By.GetValue(record));
        return (doubt.IsReset || !OnlyAfterReset) && !(isOwn && At?.GetValue(record) as DateTimeOffset? >= doubt.Since);
    }
}

internal sealed record PartSlot(PropertyInfo Part, PersonalContent Content, bool IsSaidInRoom);
