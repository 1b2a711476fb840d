namespace Modules.Admin;

/// <summary>An operator as stored, for signing in.</summary>
/// <param name="CodeUntil">Set until the operator has chosen a password and a second factor.</param>
[method: ExplicitConstructor]
public sealed record OperatorAccount(
    string Id,
    string Name,
    string Duties,
    string Hash,
    DateTimeOffset? CodeUntil,
    string TotpSecret
)
{
    public Operator Operator =>
        new(Id, Name, [.. Duties.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Enum.Parse<Duty>)]);
}
