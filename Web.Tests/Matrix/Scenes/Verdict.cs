using System.Text;

namespace Web.Tests.Matrix;

/// <summary>How far a request got.</summary>
internal enum Reach
{
    Door,
    Shape,
    Rule,
    State,
    Done,
}

/// <summary>What the hub answered.</summary>
internal sealed record Verdict(int Status, string? Rule)
{
    /// <summary>The body of the answer.</summary>
    public byte[] Bytes { get; init; } = [];

    /// <summary>The mark of a command whose id was known.</summary>
    public string? Repeat { get; init; }

    public string Text => Encoding.UTF8.GetString(Bytes);

    public Reach Reach =>
        Status switch
        {
            < 400 => Reach.Done,
            401 or 403 or 404 or 429 => Reach.Door,
            409 => Reach.State,
            _ => Rule is null or "request.invalid" ? Reach.Shape : Reach.Rule,
        };

    /// <summary>The live hub tells no status, so its rules are given the nearest.</summary>
    public static Verdict OfLive(string outcome) =>
        new(
            outcome.Split('.') switch
            {
                ["ok"] => 200,
                ["hub", _] => 503,
                ["right", _] or [_, "not-found" or "not-inside" or "other"] => 403,
                _ => 400,
            },
            outcome
        );

    public override string ToString() => $"{Status} {Rule}";
}
