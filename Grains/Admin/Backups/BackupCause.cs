namespace Grains.Admin;

/// <summary>What is wrong with the daily backups, and what to do.</summary>
public sealed record BackupCause(string Zh, string En)
{
    internal static readonly BackupCause NoFolder = new(
        "使用 PostgreSQL 时，请用 Backups:Folder 指定一个长期保存的目录。",
        "On PostgreSQL, set Backups:Folder to a folder that lasts."
    );

    internal static readonly BackupCause NoKey = new(
        "使用 PostgreSQL 时，数据目录可能随容器消失，所以备份密钥必须来自设置。请用 hub backup-key 生成密钥（或沿用已有的 hub.key），再设置 HUB__Backups__Secret__FILE。",
        "On PostgreSQL the data folder may vanish with its container, so the key has to be a setting. Make one with hub backup-key, or take the hub.key that you have, and name its file in HUB__Backups__Secret__FILE."
    );

    internal static BackupCause NoRoom(string folder, long needed, long free, long reserve) =>
        new(
            $"{folder} 空间不足：备份最多需要 {needed} MB，另须保留 {reserve} MB，现在只剩 {free} MB。请扩容，调小 Backups:Keep，或更换 Backups:Folder。",
            $"There is too little room in {folder}: the backup needs up to {needed} MB and {reserve} MB have to stay free, but only {free} MB are. Enlarge the disk, lower Backups:Keep, or set another Backups:Folder."
        );

    internal static BackupCause Unwritable(string folder, string why) =>
        new($"无法写入 {folder}（{why}）。", $"{folder} cannot be written ({why}).");

    internal static BackupCause Damaged(string folder) =>
        new(
            $"{folder} 中的备份未通过校验，旧备份都已保留。请检查磁盘。",
            $"A backup in {folder} did not read back as it was written. The older ones were kept. Check the disk."
        );

    internal static BackupCause KeyFile(string path) =>
        new(
            $"{path} 无法读取，或者不是密钥。请放回另存的那一份。",
            $"{path} cannot be read, or holds no key. Put your copy of it back."
        );

    internal static BackupCause KeyChanged(string file) =>
        new(
            $"从 {file} 起，备份换了密钥。请另存一份新密钥；更早的备份仍需要旧密钥。",
            $"From {file} on, backups have another key. Keep a copy of the new one. Older backups still need the old one."
        );

    internal static BackupCause Fault(string id) =>
        new($"备份时出错，请在日志中查找 {id}。", $"It ended with a fault. Look for {id} in the log.");
}

/// <summary>Ends a daily backup for a cause that operators can put right.</summary>
internal sealed class BackupRefusedException(BackupCause cause, Exception? inner = null) : Exception(cause.En, inner)
{
    public BackupCause Cause { get; } = cause;
}
