namespace Platform.Core;

/// <summary>A feature that holds data about members. Each member can export their own.</summary>
public interface IPersonalData
{
    IEnumerable<MyDataPart> Parts { get; }

    /// <summary>Called before an export, to store what is still in memory.</summary>
    Task Flush(string member) => Task.CompletedTask;
}

/// <summary>One list of the export.</summary>
/// <param name="Key">Its name in the JSON file. Programs rely on it; never rename one.</param>
/// <param name="Title">The name of its sheet.</param>
/// <param name="Tables">The tables that it covers. A test fails if a table about members is in no part.</param>
/// <param name="Sql">Selects the rows of <c>@Member</c>.</param>
/// <param name="IsWithheld">Whether it stays empty because somebody else may be using the member's account.</param>
public sealed record MyDataPart(
    string Key,
    string Title,
    string[] Tables,
    string Sql,
    Func<HubDatabase, string, Task<bool>>? IsWithheld = null
)
{
    /// <summary>Otherwise the list stays empty while an officer may have the member's account in hand.</summary>
    public bool IsOpenToUnconfirmed { get; private init; }

    /// <summary>Creates a list that holds nothing private, or that withholds it by a rule of its own.</summary>
    public static MyDataPart OpenToUnconfirmed(
        string key,
        string title,
        string[] tables,
        string sql,
        Func<HubDatabase, string, Task<bool>>? isWithheld = null
    ) => new(key, title, tables, sql, isWithheld) { IsOpenToUnconfirmed = true };
}

/// <summary>A list of the export that no single query can give.</summary>
public interface IComputedData
{
    string Key { get; }

    string Title { get; }

    /// <inheritdoc cref="MyDataPart.IsOpenToUnconfirmed"/>
    bool IsOpenToUnconfirmed => false;

    /// <summary>The first row holds the names of the columns.</summary>
    Task<object?[][]> Rows(string member, CancellationToken cancellation);
}
