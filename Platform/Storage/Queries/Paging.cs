namespace Platform.Storage.Queries;

/// <summary>
/// Pages of lists: <see cref="Default"/> rows unless asked otherwise, never more than <see cref="Max"/>.
/// </summary>
public static class Paging
{
    public const int Default = 50;
    public const int Max = 200;

    /// <summary>What a caller asked for, within the limits; null asks for the default.</summary>
    public static int Clamp(int? requested) => Math.Clamp(requested ?? Default, 1, Max);
}
