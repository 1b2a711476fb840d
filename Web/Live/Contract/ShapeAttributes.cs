namespace Web.Live;

/// <summary>
/// Marks a record that describes hand-written JSON: the JSON also has the properties of <see cref="Base"/>, except those that the
/// record declares again. The OpenAPI document lists them all.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class ExtendsAttribute(Type @base) : Attribute
{
    public Type Base => @base;
}

/// <summary>Marks a record that describes hand-written JSON in which its values form an array, without their names.</summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class WrittenAsArrayAttribute : Attribute;
