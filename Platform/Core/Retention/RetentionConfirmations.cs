namespace Platform.Core;

/// <summary>The retention rules that may touch data from before their time.</summary>
public static class RetentionConfirmations
{
    public static Sql Add(DataKind kind, DateTimeOffset at) =>
        $"insert into retention_confirmed (kind, at) values ({kind}, {at}) on conflict do nothing";
}
