/** The operator's services: status and access keys, members, upgrades and backups. */
@NullMarked
package io.sluice.node.edge.admin;

import org.jspecify.annotations.NullMarked;
