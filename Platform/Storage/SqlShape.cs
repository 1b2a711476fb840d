using System.Collections.Concurrent;
using System.Text;

namespace Platform.Storage;

/// <summary>
/// A statement without its values. There is one object for each, so its text is put together once, and it can be the key of a
/// prepared statement.
/// </summary>
public sealed class SqlShape
{
    public static readonly SqlShape Empty = new(null, "");

    private static readonly object Value = new();
    private static readonly ConcurrentDictionary<Step, SqlShape> Known = new();

    private readonly SqlShape? _before;

    /// <summary>Text, <see cref="Value"/>, or the shape of a part.</summary>
    private readonly object _last;

    /// <summary>
    /// What followed the last time. Mostly it is all that ever does, and finding it here spares hashing its text.
    /// </summary>
    private SqlShape? _next;

    private SqlShape(SqlShape? before, object last) => (_before, _last) = (before, last);

    /// <summary>With the parameters <c>@p1</c>, <c>@p2</c> and so on, for a query.</summary>
    public string Named => field ??= Text("@p");

    /// <summary>With the parameters <c>$1</c>, <c>$2</c> and so on, for the journal.</summary>
    public string Numbered => field ??= Text("$");

    public SqlShape Then(string text) => Append(text);

    public SqlShape Then(SqlShape part) => Append(part);

    public SqlShape ThenValue() => Append(Value);

    private SqlShape Append(object last) =>
        _next is { } next && ReferenceEquals(next._last, last)
            ? next
            : _next = Known.GetOrAdd(new Step(this, last), static key => new SqlShape(key.Before, key.Last));

    private string Text(string sign)
    {
        var (text, values, left) = (new StringBuilder(), 0, new Stack<object>([this]));
        while (left.TryPop(out var piece))
        {
            if (piece is SqlShape shape)
            {
                left.Push(shape._last);
                left.Push((object?)shape._before ?? "");
            }
            else
            {
                _ = piece is string literal ? text.Append(literal) : text.Append(sign).Append(++values);
            }
        }

        return text.ToString();
    }

    private readonly record struct Step(SqlShape Before, object Last)
    {
        private const int Hashed = 12;

        // Hashing all of a long text would cost more than putting the statement together.
        public override int GetHashCode() =>
            Last is string text
                ? HashCode.Combine(
                    Before,
                    text.Length,
                    string.GetHashCode(text.AsSpan(Math.Max(0, text.Length - Hashed)), StringComparison.Ordinal)
                )
                : HashCode.Combine(Before, Last);
    }
}
