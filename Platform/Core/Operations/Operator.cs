namespace Platform.Core;

/// <summary>The three duties of GB/T 22239. The names are stored.</summary>
public enum Duty
{
    /// <summary>系统: settings, channels, the directory, backups.</summary>
    System,

    /// <summary>安全: accounts, tokens, webhooks.</summary>
    Security,

    /// <summary>审计: what everybody did, the other operators included.</summary>
    Audit,
}

/// <summary>Somebody of IT. Operators are on no roster, and see no names, rooms or sign-in codes.</summary>
public sealed record Operator(string Id, string Name, Duty[] Duties);
