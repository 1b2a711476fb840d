namespace Grains.Branches;

/// <summary>The latest value from each sender, kept only while the sender goes on renewing it.</summary>
internal sealed class Leases<T>(TimeProvider clock, TimeSpan length)
    where T : class
{
    private readonly Dictionary<string, (T Value, long RenewedAt)> _bySender = [];

    public int Count => _bySender.Count;

    public IEnumerable<T> Values => _bySender.Values.Select(static lease => lease.Value);

    public T? Find(string sender) => _bySender.GetValueOrDefault(sender).Value;

    /// <summary>Stores the value and starts its lease again. Returns whether it differs from the sender's last one.</summary>
    public bool Renew(string sender, T value)
    {
        var isNew = !value.Equals(Find(sender));
        _bySender[sender] = (value, clock.GetTimestamp());
        return isNew;
    }

    public bool Remove(string sender) => _bySender.Remove(sender);

    /// <summary>Returns whether any had expired.</summary>
    public bool RemoveExpired()
    {
        var (before, now) = (Count, clock.GetTimestamp());
        foreach (var (sender, lease) in _bySender)
        {
            if (clock.GetElapsedTime(lease.RenewedAt, now) > length)
            {
                _bySender.Remove(sender);
            }
        }

        return Count < before;
    }
}
