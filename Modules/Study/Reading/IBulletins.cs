namespace Modules.Study;

/// <summary>Bulletins, which are shown with the week's reading.</summary>
public interface IBulletins
{
    /// <summary>Those of the member's organisations that were published in this time.</summary>
    Task<IReadOnlyList<BulletinLine>> Between(
        Actor actor,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellation
    );
}

/// <param name="At">When it was published; absent for a draft.</param>
[method: ExplicitConstructor]
public sealed record BulletinLine(string Id, string Title, string NodeName, DateTimeOffset? At);
